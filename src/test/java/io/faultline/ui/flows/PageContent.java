package io.faultline.ui.flows;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.dom.Element;
import com.vaadin.flow.internal.nodefeature.VirtualChildrenList;
import io.faultline.ui.fabric.LiveElement;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.springframework.test.util.ReflectionTestUtils;

/// The visible part of a server-side element tree, including open dialogs. The session must be locked.
record PageContent(Element root) {

    /// Returns the elements that have a tag or, after a dot, a class. Names separated by spaces select descendants.
    List<Element> select(String selector) {
        Stream<Element> found = Stream.of(root);
        for (String name : selector.split(" ", -1)) {
            found = found.flatMap(PageContent::descendants)
                    .distinct()
                    .filter(element -> name.startsWith(".")
                            ? element.getClassList().contains(name.substring(1))
                            : element.getTag().equals(name));
        }
        return found.toList();
    }

    /// Returns the first component of a type that meets a condition.
    ///
    /// @throws AssertionError with the text of the page, if there is none
    <C> C find(Class<C> type, String description, Predicate<C> condition) {
        return descendants(root)
                .flatMap(element -> element.getComponent().stream())
                .filter(type::isInstance)
                .map(type::cast)
                .filter(condition)
                .findFirst()
                .orElseThrow(() -> new AssertionError("There is no " + description + " in: " + text()));
    }

    /// Returns the text with single spaces. Fields add their errors, and custom elements their view as JSON.
    String text() {
        return ownText(root).replaceAll("\\s+", " ").strip();
    }

    /// Returns the label of a field, or an empty text.
    String labelOf(Component field) {
        Element element = field.getElement();
        String id = element.getAttribute("id");
        return Stream.of(
                        element.getProperty("label"),
                        element.getProperty("accessibleName"),
                        element.getAttribute("aria-label"))
                .filter(text -> text != null && !text.isEmpty())
                .findFirst()
                .or(() -> select("label").stream()
                        .filter(label -> label.equals(element.getParent())
                                || (id != null && id.equals(label.getAttribute("for"))))
                        .findFirst()
                        .map(label -> new PageContent(label).text()))
                .orElse("");
    }

    static String accessibleName(Component component) {
        Element element = component.getElement();
        return Objects.requireNonNullElseGet(element.getAttribute("aria-label"), new PageContent(element)::text);
    }

    private static String ownText(Element element) {
        if (element.isTextNode()) {
            return element.getText();
        }
        if (element.getComponent().orElse(null) instanceof LiveElement<?> live) {
            Object frames = Objects.requireNonNull(ReflectionTestUtils.getField(live, "frames"));
            Optional<?> view = Objects.requireNonNull(ReflectionTestUtils.invokeMethod(frames, "whole"));
            return view.map(Object::toString).orElse("");
        }
        if (element.getTag().equals("vaadin-notification") && element.getProperty("text") != null) {
            return element.getProperty("text");
        }
        if (element.hasProperty("innerHTML")) {
            return Jsoup.parse(element.getProperty("innerHTML")).text();
        }
        String error = element.getProperty("invalid", false) ? element.getProperty("errorMessage", "") : "";
        return children(element).map(PageContent::ownText).collect(Collectors.joining(" ", "", " " + error));
    }

    private static Stream<Element> descendants(Element parent) {
        return children(parent)
                .filter(child -> !child.isTextNode())
                .flatMap(child -> Stream.concat(Stream.of(child), descendants(child)));
    }

    private static Stream<Element> children(Element parent) {
        Stream<Element> virtual = parent.getNode().getFeatureIfInitialized(VirtualChildrenList.class).stream()
                .flatMap(list -> IntStream.range(0, list.size()).mapToObj(index -> Element.get(list.get(index))));
        return Stream.concat(parent.getChildren(), virtual).filter(child -> child.isTextNode() || isShown(child));
    }

    private static boolean isShown(Element element) {
        boolean closed = element.getTag().equals("vaadin-dialog") && !element.getProperty("opened", false);
        return element.isVisible() && !element.hasAttribute("hidden") && !closed;
    }
}
