package io.faultline.ui.lab.actions;

import java.util.List;

/// Related items of an object's menu.
///
/// @param submenu the name of the submenu that holds them; empty if they are in the menu itself
public record ActionGroup(String submenu, List<Action> actions) {
    static final String FAULTS = "Inject or Repair Fault";
    public static final String MORE = "More Actions";

    static ActionGroup inline(List<Action> actions) {
        return new ActionGroup("", actions);
    }
}
