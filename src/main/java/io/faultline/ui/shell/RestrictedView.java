package io.faultline.ui.shell;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.ErrorParameter;
import com.vaadin.flow.router.HasDynamicTitle;
import com.vaadin.flow.router.HasErrorParameter;
import com.vaadin.flow.router.ParentLayout;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.OpenExam;
import io.faultline.workbench.model.RestrictedException;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;

/// Shown in place of a lab, the sandbox or the advisor while an exam withholds it.
@ParentLayout(MainLayout.class)
@AnonymousAllowed
class RestrictedView extends Div implements HasErrorParameter<RestrictedException>, HasDynamicTitle {

    private final Workbench workbench;

    RestrictedView(Workbench workbench) {
        this.workbench = workbench;
        addClassName("trouble");
    }

    @Override
    public int setErrorParameter(BeforeEnterEvent event, ErrorParameter<RestrictedException> error) {
        removeAll();
        List<OpenExam> exams = workbench.restrictions().openExams();
        boolean betweenParts = !exams.isEmpty() && exams.stream().allMatch(OpenExam::betweenParts);
        var back = new Anchor("/", betweenParts ? "Continue the final exam" : "Go to labs and assignments");
        back.addClassNames("btn", "primary", "big");
        var reload =
                new NativeButton("Check again", _ -> event.getUI().getPage().reload());
        reload.addClassNames("btn", "big");
        var actions = new Div(back, reload);
        actions.addClassName("act");
        for (OpenExam exam : exams) {
            if (!exam.betweenParts()) {
                var resume = new Anchor("/bench/" + exam.attempt(), "Continue “" + exam.title() + "”");
                resume.addClassNames("btn", "big");
                actions.add(resume);
            }
        }
        add(
                new H1(
                        betweenParts && error.getException().receipt().isPresent()
                                ? "Submitted"
                                : "Not available right now"),
                new Paragraph(String.valueOf(error.getException().getMessage())));
        error.getException()
                .receipt()
                .ifPresent(receipt -> add(new Paragraph("You submitted this attempt on "
                        + LocalTimes.ofBrowser().inFull(receipt.at()) + ". Receipt: " + receipt.code())));
        add(actions);
        return HttpServletResponse.SC_FORBIDDEN;
    }

    @Override
    public String getPageTitle() {
        return "Not available · Faultline";
    }
}
