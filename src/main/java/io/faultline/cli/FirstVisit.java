package io.faultline.cli;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The requests of a new visitor who opens the start page and the advisor, and then runs commands in a lab as a
/// guest. They train the startup cache, which spares the first learners on a server most of its class loading.
final class FirstVisit {
    private static final String BEGIN = "/?v-r=init&location=&query=&v-sh=900&v-sw=1440&v-wh=900&v-ww=1440&v-bh=900"
            + "&v-bw=1440&v-pr=1&v-curdate=0&v-tzo=0&v-dstd=0&v-rtzo=0&v-dston=false&v-tzid=UTC&v-wn=first&v-td=false"
            + "&v-np=&v-cs=light&v-pv=VISIBLE&v-fs=NOT_FULLSCREEN";
    private static final String GUEST_BUTTON = "Continue as a guest";
    private static final String CLICK = """
            {"event.detail": 1, "event.button": 0, "event.shiftKey": false, "event.metaKey": false,
            "event.ctrlKey": false, "event.altKey": false, "event.clientX": 0, "event.clientY": 0,
            "event.screenX": 0, "event.screenY": 0}""";
    private static final Pattern CONSOLE = Pattern.compile("\"node\":(\\d+),[^{}]*\"value\":\"command-line\"");
    private static final Pattern PAGE = Pattern.compile("\"v-uiId\":(\\d+)");
    private static final Pattern KEY = Pattern.compile("\"Vaadin-Security-Key\":\"([^\"]+)");

    private final HttpClient browser;
    private final String address;
    private String page = "";
    private String key = "";
    private int messages;

    private FirstVisit(HttpClient browser, String address) {
        this.browser = browser;
        this.address = address;
    }

    /// Visits the server, which must have the shipped labs if it allows guests.
    ///
    /// @throws IOException when it answers otherwise than with pages
    static void to(String address) throws IOException, InterruptedException {
        try (var browser =
                HttpClient.newBuilder().cookieHandler(new CookieManager()).build()) {
            new FirstVisit(browser, address).visit();
        }
    }

    private void visit() throws IOException, InterruptedException {
        load();
        go("", "");
        // A slow first assessment does not arrive with the page, and leaving the page cancels it.
        for (int visit = 0; visit < 30 && !go("advisor", "case=host-failure").contains("Recommended"); visit++) {
            go("", "");
        }
        for (String step : List.of("today", "requirements", "decision")) {
            go("advisor", "case=host-failure&step=" + step);
        }
        String join = go("join", "");
        if (join.contains(GUEST_BUTTON)) {
            workAsGuest(join);
        }
    }

    private void workAsGuest(String join) throws IOException, InterruptedException {
        String label = found(Pattern.compile("\"node\":(\\d+),[^{}]*\"" + GUEST_BUTTON), join);
        event(found(Pattern.compile("\"node\":(\\d+),[^{}]*\"addNodes\":\\[" + label + "]"), join), "click", CLICK);
        load();
        String console = found(CONSOLE, go("", "lab=pull-the-plug"));
        for (String command : List.of("Get-ClusterNode", "Get-VM | Select-Object -First 1 | Stop-VM")) {
            event(console, "fl-line", "{\"event.detail\": {\"text\": \"" + command + "\"}}");
        }
    }

    private void load() throws IOException, InterruptedException {
        ask(HttpRequest.newBuilder(URI.create(address + "/")));
        String begun = ask(HttpRequest.newBuilder(URI.create(address + BEGIN)));
        page = found(PAGE, begun);
        key = found(KEY, begun);
        messages = 0;
    }

    private String go(String route, String query) throws IOException, InterruptedException {
        return event("1", "ui-navigate", String.format(Locale.ROOT, """
                {"route": "%s", "query": "%s", "appShellTitle": "", "historyState": null, "trigger": ""}""", route, query));
    }

    private String event(String node, String name, String data) throws IOException, InterruptedException {
        int number = messages++;
        String message = String.format(Locale.ROOT, """
                {"csrfToken": "%s", "syncId": %d, "clientId": %d,
                "rpc": [{"type": "event", "node": %s, "event": "%s", "data": %s}]}""", key, number, number, node, name, data);
        return ask(HttpRequest.newBuilder(URI.create(address + "/?v-r=uidl&v-uiId=" + page))
                .header("Content-Type", "application/json; charset=UTF-8")
                .POST(BodyPublishers.ofString(message)));
    }

    private String ask(HttpRequest.Builder request) throws IOException, InterruptedException {
        var answer = browser.send(request.build(), BodyHandlers.ofString());
        if (answer.statusCode() != 200) {
            throw new IOException(answer.uri() + " returned HTTP status " + answer.statusCode() + ".");
        }
        return answer.body();
    }

    private static String found(Pattern pattern, String text) throws IOException {
        Matcher match = pattern.matcher(text);
        if (!match.find()) {
            throw new IOException("The application did not start: " + text);
        }
        return match.group(1);
    }
}
