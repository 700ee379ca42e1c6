package io.faultline.ui.lti;

import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.lti.DeepLinking;
import io.faultline.lti.Launches;
import io.faultline.lti.LtiException;
import io.faultline.units.Plural;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import org.jsoup.nodes.Element;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PostMapping;

/// The page on which an instructor selects assignments. It stays in the platform's frame and needs no cookie.
@Controller
class DeepLinkController {

    private static final String TICKET = "ticket";
    private static final String ACTION = "action";
    private static final String ASSIGNMENT = "assignment";

    private final DeepLinking deepLinking;
    private final Launches launches;

    DeepLinkController(DeepLinking deepLinking, Launches launches) {
        this.deepLinking = deepLinking;
        this.launches = launches;
    }

    @PostMapping(LtiRequests.PICKER)
    void submit(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String ticket = LtiRequests.parameter(request, TICKET);
        String action = LtiRequests.parameter(request, ACTION);
        List<AssignmentId> selected = action.equals("add")
                ? LtiRequests.ids(request, ASSIGNMENT).stream()
                        .map(AssignmentId::new)
                        .toList()
                : List.of();
        if (selected.isEmpty() && !action.equals("cancel")) {
            pickerPage(deepLinking.picker(ticket), ticket, action.equals("add")).send(response);
            return;
        }
        DeepLinking.Reply reply = deepLinking.reply(ticket, selected, LtiRequests.url(request, LtiRequests.LAUNCH));
        var page = new PlainPage("Returning to the course").sharedWith(reply.origins());
        PlainPage.button(page.form(reply.returnUrl(), "JWT", reply.token()), "Continue")
                .addClass("primary");
        page.submitAutomatically();
        page.send(response);
    }

    /// Only the picker may post here. Otherwise a site could have a visitor continue somebody else's launch.
    @PostMapping(LtiRequests.SET_UP)
    void setUpInWindow(HttpServletRequest request, HttpServletResponse response) {
        if (!LtiRequests.url(request, "").equals(request.getHeader(HttpHeaders.ORIGIN))) {
            throw new LtiException("This request did not come from Faultline's own page.");
        }
        Launches.Moved moved = launches.moveToWindow(LtiRequests.parameter(request, TICKET));
        LtiRequests.writeSecret(response, moved.state(), moved.secret());
        LtiRequests.continueLaunch(response, moved.state());
    }

    static PlainPage pickerPage(DeepLinking.Picker picker, String ticket) {
        return pickerPage(picker, ticket, false);
    }

    private static PlainPage pickerPage(DeepLinking.Picker picker, String ticket, boolean nothingSelected) {
        var page = new PlainPage(picker.multiple() ? "Select assignments" : "Select an assignment")
                .sharedWith(picker.origins());
        if (picker.assignments().isEmpty()) {
            page.paragraph(picker.courseClass()
                    .map(linked -> "The class “" + linked.name() + "” has no assignments yet. Create one in Faultline,"
                            + " then select Refresh.")
                    .orElse("This course is not linked to a class yet. Link it in Faultline, then select Refresh."));
            Element window = page.form(LtiRequests.SET_UP, TICKET, ticket).attr("target", "_blank");
            PlainPage.button(window, "Open Faultline in a new window").addClass("primary");
        } else if (nothingSelected) {
            page.error("Select an assignment first.");
        }
        Element form = page.form(LtiRequests.PICKER, TICKET, ticket);
        if (!picker.assignments().isEmpty()) {
            Element options = form.appendElement("fieldset");
            options.appendElement("legend")
                    .text("Assignments of " + picker.courseClass().orElseThrow().name());
            for (Assignment assignment : picker.assignments()) {
                PlainPage.option(
                                options,
                                picker.multiple() ? "checkbox" : "radio",
                                ASSIGNMENT,
                                assignment.id().value(),
                                assignment.title())
                        .appendElement("small")
                        .text(assignment.mode().shown() + ", "
                                + Plural.of(assignment.lab().possible(), "point", "points"));
            }
        }
        Element buttons = form.appendElement("div").addClass("act");
        if (!picker.assignments().isEmpty()) {
            action(buttons, "Add to course", "add").addClass("primary");
        }
        action(buttons, "Refresh", "refresh");
        action(buttons, "Cancel", "cancel");
        return page;
    }

    private static Element action(Element parent, String text, String action) {
        return PlainPage.button(parent, text).attr("name", ACTION).attr("value", action);
    }
}
