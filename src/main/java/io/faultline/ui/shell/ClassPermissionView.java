package io.faultline.ui.shell;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.ErrorParameter;
import com.vaadin.flow.router.HasDynamicTitle;
import com.vaadin.flow.router.HasErrorParameter;
import com.vaadin.flow.router.ParentLayout;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.faultline.course.classes.ClassPermissionException;
import jakarta.servlet.http.HttpServletResponse;

/// A member of the staff opened a page that their role in the class does not allow.
@ParentLayout(MainLayout.class)
@AnonymousAllowed
class ClassPermissionView extends Div implements HasErrorParameter<ClassPermissionException>, HasDynamicTitle {

    @Override
    public int setErrorParameter(BeforeEnterEvent event, ErrorParameter<ClassPermissionException> error) {
        removeAll();
        add(Trouble.notForStaff(String.valueOf(error.getException().getMessage())));
        return HttpServletResponse.SC_FORBIDDEN;
    }

    @Override
    public String getPageTitle() {
        return "Access denied · Faultline";
    }
}
