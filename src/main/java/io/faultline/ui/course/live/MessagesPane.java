package io.faultline.ui.course.live;

import com.vaadin.flow.component.HasText;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.select.Select;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.course.administration.Courses;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.Member;
import io.faultline.course.live.Announcement;
import io.faultline.course.live.Announcements;
import io.faultline.course.live.HelpRequest;
import io.faultline.course.live.HelpRequests;
import io.faultline.ui.course.Desk;
import io.faultline.ui.messages.MessageDialog;
import io.faultline.ui.messages.MessageList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The staff's side of announcements and help requests. A list without entries is hidden.
final class MessagesPane extends Div {

    private final ClassId classId;
    private final boolean editable;
    private final Courses courses;
    private final Announcements announcements;
    private final HelpRequests requests;
    private final NativeButton announce;
    private final H3 queueHeading = new H3();
    private final Span queueStatus = new Span();
    private final Map<HelpRequestRow.Key, HelpRequestRow> requestRows = new HashMap<>();
    private final MessageList<HelpRequestRow.Key> queue = new MessageList<>(this::requestRow);
    private final MessageList<Announcement> sent = new MessageList<>(this::createSentRow);
    private final Section queueSection = new Section(queueHeading, queue);
    private final Section sentSection = new Section(new H3("Announcements"), sent);
    private final Map<Long, Span> readCounts = new HashMap<>();

    MessagesPane(CourseClass shown, Courses courses, Announcements announcements, HelpRequests requests) {
        this.classId = shown.id();
        this.editable = courses.access(classId).allows(ClassPermission.SUPERVISE);
        this.courses = courses;
        this.announcements = announcements;
        this.requests = requests;
        announce = MessageList.createButton("Send announcement…", () -> compose(Optional.empty()));
        announce.setVisible(editable);
        var chart = new Anchor(Desk.path(shown, "results"), "Project a question…");
        chart.addClassNames("btn", "small");
        queueStatus.addClassName("sr");
        queueStatus.getElement().setAttribute("role", "status");
        var actions = new Div(announce, chart, queueStatus);
        actions.addClassName("act");
        queueSection.addClassName("help-queue");
        sentSection.addClassName("sent-announcements");
        if (!editable) { // Without buttons, the keyboard could not scroll it.
            sent.getElement().setAttribute("tabindex", "0");
        }
        addClassName("live-messages");
        add(actions, queueSection, sentSection);
    }

    /// Updates both lists, and returns the learners who are waiting for help.
    Set<PersonId> refresh() {
        List<HelpRequest> waiting = requests.findWaiting(classId);
        List<HelpRequestRow.Key> keys =
                waiting.stream().map(HelpRequestRow.Key::of).distinct().toList();
        queue.show(keys);
        requestRows.keySet().retainAll(keys);
        waiting.forEach(request -> requestRow(HelpRequestRow.Key.of(request)).show(request));
        queueSection.setVisible(!waiting.isEmpty());
        updateText(queueHeading, "Help requests (" + waiting.size() + ")");
        updateText(queueStatus, waiting.isEmpty() ? "" : waiting.size() + " waiting for help");

        List<Announcements.Sent> latest = announcements.findSent(classId);
        sent.show(latest.stream().map(Announcements.Sent::announcement).toList());
        sentSection.setVisible(!latest.isEmpty());
        readCounts
                .keySet()
                .retainAll(latest.stream().map(one -> one.announcement().id()).toList());
        for (Announcements.Sent one : latest) {
            updateText(readCount(one.announcement()), one.readBy() == 0 ? "not read yet" : "read by " + one.readBy());
        }
        return waiting.stream().map(request -> request.learner().id()).collect(Collectors.toSet());
    }

    private static void updateText(HasText target, String text) {
        if (!text.equals(target.getText())) {
            target.setText(text);
        }
    }

    private Span readCount(Announcement announcement) {
        return readCounts.computeIfAbsent(announcement.id(), _ -> new Span());
    }

    private HelpRequestRow requestRow(HelpRequestRow.Key key) {
        return requestRows.computeIfAbsent(
                key,
                _ -> new HelpRequestRow(
                        key,
                        () -> compose(Optional.of(key.learner())),
                        request -> createRemoveButton("Resolve", () -> requests.resolve(classId, request.id()))));
    }

    private ListItem createSentRow(Announcement announcement) {
        var heading =
                new Span("To " + announcement.recipient().map(Person::name).orElse("the class") + " · "
                        + MessageList.formatTime(announcement.sentAt()) + " · ");
        heading.add(readCount(announcement));
        var withdraw = createRemoveButton("Withdraw", () -> announcements.withdraw(classId, announcement.id()));
        withdraw.setVisible(editable);
        return MessageList.createRow(heading, announcement.message(), withdraw);
    }

    private NativeButton createRemoveButton(String text, Runnable remove) {
        return MessageList.createButton(text, () -> {
            remove.run();
            refresh();
            announce.focus();
        });
    }

    private void compose(Optional<Person> recipient) {
        List<Optional<Person>> recipients = new ArrayList<>(List.of(recipient));
        if (recipient.isEmpty()) {
            courses.roster(classId).stream()
                    .filter(Member::isIn)
                    .map(Member::person)
                    .sorted(Comparator.comparing(Person::name, String.CASE_INSENSITIVE_ORDER))
                    .forEach(learner -> recipients.add(Optional.of(learner)));
        }
        var to = new Select<Optional<Person>>();
        to.setLabel("To");
        to.setWidthFull();
        to.setItemLabelGenerator(one -> one.map(Person::name).orElse("The whole class"));
        to.setItems(recipients);
        to.setValue(recipient);
        to.setReadOnly(recipient.isPresent());
        var dialog =
                new MessageDialog(recipient.isPresent() ? "Reply" : "New announcement", "Message", "Send", text -> {
                    Optional<String> problem =
                            announcements.send(classId, to.getValue().map(Person::id), text);
                    refresh();
                    return problem;
                });
        dialog.addComponentAsFirst(to);
        dialog.open();
    }
}
