package io.faultline.ui.demo;

import io.faultline.account.Admission;
import io.faultline.account.CurrentPerson;
import io.faultline.account.DemoAccounts;
import io.faultline.account.Door;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.database.DemoFolder;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/// Random links that sign a sample account in and open a page. They are valid until the demo stops.
final class DemoLinks {
    static final String PATH = "/demo/";

    private record Destination(PersonId person, String page) {}

    private final Map<String, Destination> destinations = new ConcurrentHashMap<>();
    private final DemoAccounts accounts;
    private final CurrentPerson current;
    private final Door door;
    private final Path file;

    DemoLinks(DemoAccounts accounts, CurrentPerson current, Door door, DemoFolder folder) {
        this.file = folder.links();
        this.accounts = accounts;
        this.current = current;
        this.door = door;
    }

    /// Returns the path of a new link to the page with the given absolute path.
    String create(PersonId person, String page) {
        String path = PATH + UUID.randomUUID();
        destinations.put(path, new Destination(person, page));
        return path;
    }

    void save() throws IOException {
        var lines = new ArrayList<String>();
        destinations.forEach(
                (path, target) -> lines.add(path + " " + target.person().value() + " " + target.page()));
        Files.write(file, lines);
    }

    /// Reads the links that an earlier process saved, and returns whether there are any.
    boolean restore() throws IOException {
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            String[] parts = line.split(" ", 3);
            destinations.put(parts[0], new Destination(new PersonId(Long.parseLong(parts[1])), parts[2]));
        }
        return !destinations.isEmpty();
    }

    /// Answers a request for a link.
    void open(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Destination destination = destinations.get(request.getRequestURI());
        if (destination == null) {
            refuse(response, "This demo link is not valid. Use a link that the running demo printed.");
            return;
        }
        Optional<Admission> admission = accounts.admit(destination.person());
        if (admission.isEmpty()) {
            refuse(response, "This sample account was deleted. Restart the demo to restore it.");
            return;
        }
        // Signing in again would disconnect the person's other tabs.
        if (!current.get().map(Person::id).equals(Optional.of(destination.person()))) {
            door.signOut(request, response);
            Optional.ofNullable(request.getSession(false)).ifPresent(HttpSession::invalidate);
            door.enter(admission.get(), request, response);
        }
        response.sendRedirect(destination.page());
    }

    private static void refuse(HttpServletResponse response, String message) throws IOException {
        response.setStatus(HttpServletResponse.SC_NOT_FOUND);
        response.setContentType("text/plain;charset=UTF-8");
        response.getWriter().println(message);
    }
}
