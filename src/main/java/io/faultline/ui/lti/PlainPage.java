package io.faultline.ui.lti;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.jsoup.nodes.DataNode;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.DocumentType;
import org.jsoup.nodes.Element;

/// An HTML page without Vaadin, and so without a session. By default it cannot be shown in another site's frame.
final class PlainPage {

    private final Document document = Document.createShell("");
    private final Element main;
    private String frameAncestors = "'self'";
    private String formTargets = "'self'";
    private String scripts = "'none'";

    PlainPage(String title) {
        document.prependChild(new DocumentType("html", "", ""));
        document.outputSettings().prettyPrint(false);
        document.getElementsByTag("html").attr("lang", "en");
        Element head = document.head();
        head.appendElement("meta").attr("charset", "utf-8");
        head.appendElement("meta").attr("name", "viewport").attr("content", "width=device-width, initial-scale=1");
        head.appendElement("link").attr("rel", "icon").attr("href", "data:,");
        head.appendElement("link").attr("rel", "stylesheet").attr("href", "/styles.css");
        document.title(title + " · Faultline");
        main = document.body().appendElement("main").addClass("lti-page");
        main.appendElement("p").addClass("brand").text("Faultline");
        main.appendElement("h1").text(title);
    }

    /// Lets every site frame the page, which must offer no action of a signed-in user then.
    PlainPage framedByAnySite() {
        frameAncestors = "*";
        return this;
    }

    /// Lets a platform frame the page and receive its forms.
    PlainPage sharedWith(List<String> origins) {
        frameAncestors = String.join(" ", origins);
        formTargets = "'self' " + frameAncestors;
        return this;
    }

    PlainPage heading(String text) {
        main.appendElement("h2").text(text);
        return this;
    }

    PlainPage paragraph(String text) {
        main.appendElement("p").text(text);
        return this;
    }

    PlainPage error(String text) {
        main.appendElement("div")
                .addClass("told")
                .addClass("error")
                .attr("role", "alert")
                .appendElement("p")
                .text(text);
        return this;
    }

    /// Adds a link that looks like the page's main button.
    Element link(String text, String href) {
        return main.appendElement("p")
                .appendElement("a")
                .attr("class", "btn primary")
                .attr("href", href)
                .text(text);
    }

    /// Adds a form that posts one hidden field besides those that the caller adds.
    Element form(String action, String hiddenName, String hiddenValue) {
        Element form = main.appendElement("form").attr("method", "post").attr("action", action);
        form.appendElement("input")
                .attr("type", "hidden")
                .attr("name", hiddenName)
                .attr("value", hiddenValue);
        return form;
    }

    static Element button(Element parent, String text) {
        return parent.appendElement("button").addClass("btn").text(text);
    }

    /// Adds a radio button or checkbox, and returns its label.
    static Element option(Element parent, String type, String name, long value, String text) {
        Element label = parent.appendElement("label").addClass("lti-option");
        label.appendElement("input").attr("type", type).attr("name", name).attr("value", Long.toString(value));
        label.appendElement("span").text(text);
        return label;
    }

    /// Submits the first form as soon as the page has loaded.
    void submitAutomatically() {
        String nonce = UUID.randomUUID().toString();
        scripts = "'nonce-" + nonce + "'";
        document.body()
                .appendElement("script")
                .attr("nonce", nonce)
                .appendChild(new DataNode("document.forms[0].submit()"));
    }

    void send(HttpServletResponse response) throws IOException {
        main.appendElement("p")
                .appendElement("a")
                .attr("href", "/help/lti")
                .attr("target", "_blank")
                .text("Manual (new tab)");
        response.setHeader(
                "Content-Security-Policy",
                "default-src 'self'; img-src 'self' data:; object-src 'none'; base-uri 'none'; script-src " + scripts
                        + "; form-action " + formTargets + "; frame-ancestors " + frameAncestors);
        // A null value removes the header, which cannot name other sites.
        response.setHeader("X-Frame-Options", null);
        response.setContentType("text/html;charset=UTF-8");
        response.getOutputStream().write(document.outerHtml().getBytes(StandardCharsets.UTF_8));
    }
}
