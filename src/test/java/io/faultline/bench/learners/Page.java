package io.faultline.bench.learners;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// A page as Vaadin's client keeps it: its number, its key, and how many messages went each way.
final class Page {
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Pattern SYNC = Pattern.compile("\"syncId\":(\\d+)");
    private static final String SCREEN = "&v-sh=900&v-sw=1440&v-wh=900&v-ww=1440&v-bh=900&v-bw=1440&v-pr=1"
            + "&v-curdate=1797608089197&v-tzo=0&v-dstd=0&v-rtzo=0&v-dston=false&v-tzid=UTC&v-wn=page&v-td=false"
            + "&v-np=Linux&v-cs=light&v-pv=VISIBLE&v-fs=NOT_FULLSCREEN&v-so=landscape-primary&v-soa=0";

    private final Browser browser;
    private final Consumer<String> hears;
    private final Elements elements = new Elements();
    private final BlockingQueue<String> firstPushed = new ArrayBlockingQueue<>(4);
    private final int ui;
    private final String key;
    private final String push;
    private final Duration heartbeatInterval;
    private long lastHeartbeatNanos = System.nanoTime();
    private int sent;
    private volatile int seen;

    /// @param hears each message of the server, as text
    Page(Browser browser, Consumer<String> hears) throws IOException, InterruptedException {
        this(browser, "", hears);
    }

    /// Loads the page of a route, as a reload does. [#goTo] must follow.
    Page(Browser browser, String route, Consumer<String> hears) throws IOException, InterruptedException {
        this.browser = browser;
        this.hears = hears;
        browser.load("/" + route);
        JsonNode config = JSON.readTree(
                        browser.get("/?v-r=init&location=" + encoded(route.split("\\?", 2)[0]) + "&query=" + SCREEN))
                .path("appConfig");
        ui = config.path("v-uiId").asInt();
        key = config.path("uidl").path("Vaadin-Security-Key").asString();
        push = config.path("uidl").path("Vaadin-Push-ID").asString();
        heartbeatInterval = Duration.ofSeconds(config.path("heartbeatInterval").asInt());
    }

    /// Opens the socket on which the server sends what happens by itself.
    PushSocket listen() throws IOException {
        return PushSocket.open(browser, ui, push, message -> {
            var _ = firstPushed.offer(message);
            take(message);
        });
    }

    Elements elements() {
        return elements;
    }

    void goTo(String route, String query) throws IOException, InterruptedException {
        ObjectNode where = JSON.createObjectNode().put("route", route).put("query", query);
        where.put("appShellTitle", "Faultline").put("trigger", "").putNull("historyState");
        elements.read(JSON.readTree(event(1, "ui-navigate", where)));
        Optional<String> retryAfter = elements.retryAfter();
        if (retryAfter.isPresent()) {
            leave();
            throw new Browser.BusyException(retryAfter.get());
        }
    }

    void fill(String label, String value) throws IOException, InterruptedException {
        int field = elements.labelled(label);
        ObjectNode change = JSON.createObjectNode().put("type", "mSync").put("node", field);
        call(change.put("feature", 1).put("property", "value").put("value", value));
        event(field, "input", JSON.createObjectNode());
    }

    void choose(String option) throws IOException, InterruptedException {
        elements.read(JSON.readTree(event(elements.option(option), "change", JSON.createObjectNode())));
    }

    /// Waits for a text of a lab's first view, which may arrive by push.
    void awaitText(String text) throws InterruptedException {
        for (int read = 0; read < 4 && !elements.texts().contains(text); read++) {
            String message = firstPushed.poll(30, TimeUnit.SECONDS);
            if (message != null && message.contains("{")) {
                elements.read(JSON.readTree(message.substring(message.indexOf('{'), message.lastIndexOf('}') + 1)));
            }
        }
    }

    void click(String text) throws IOException, InterruptedException {
        ObjectNode click = JSON.createObjectNode().put("event.detail", 1).put("event.button", 0);
        for (String held : new String[] {"shiftKey", "metaKey", "ctrlKey", "altKey"}) {
            click.put("event." + held, false);
        }
        for (String place : new String[] {"clientX", "clientY", "screenX", "screenY"}) {
            click.put("event." + place, 100);
        }
        elements.read(JSON.readTree(event(elements.button(text), "click", click)));
    }

    /// Sends Vaadin's heartbeat if it is due. The server closes a page that misses three, even if commands arrive.
    synchronized void keepAlive() throws IOException, InterruptedException {
        if (System.nanoTime() - lastHeartbeatNanos >= heartbeatInterval.toNanos()) {
            lastHeartbeatNanos = System.nanoTime();
            browser.post("/?v-r=heartbeat&v-uiId=" + ui, "");
        }
    }

    /// Enters a line in the console with this node number.
    void enter(int console, String line) throws IOException, InterruptedException {
        ObjectNode typed = JSON.createObjectNode();
        typed.putObject("event.detail").put("text", line);
        event(console, "fl-line", typed);
    }

    String event(int node, String name, ObjectNode data) throws IOException, InterruptedException {
        ObjectNode event = JSON.createObjectNode().put("type", "event").put("node", node);
        return call(event.put("event", name).set("data", data));
    }

    /// Tells the server that the page is closed, as browsers do on their way to the next one.
    void leave() throws IOException, InterruptedException {
        send(JSON.createObjectNode().put("UNLOAD", true).set("rpc", JSON.createArrayNode()));
    }

    private String call(JsonNode what) throws IOException, InterruptedException {
        return send(JSON.createObjectNode().set("rpc", JSON.createArrayNode().add(what)));
    }

    private synchronized String send(ObjectNode message) throws IOException, InterruptedException {
        message.put("csrfToken", key);
        message.put("syncId", seen).put("clientId", sent++);
        String answer = browser.post("/?v-r=uidl&v-uiId=" + ui, message.toString());
        take(answer);
        return answer;
    }

    private void take(String message) {
        Matcher sync = SYNC.matcher(message);
        while (sync.find()) {
            seen = Math.max(seen, Integer.parseInt(sync.group(1)));
        }
        hears.accept(message);
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
