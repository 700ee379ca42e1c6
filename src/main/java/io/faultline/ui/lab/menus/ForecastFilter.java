package io.faultline.ui.lab.menus;

import io.faultline.ui.lab.actions.Action;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Removes from a menu what it says about the outcome of an action, because a lab may be asking for that.
@NullMarked
final class ForecastFilter {
    private static final String NO_EFFECT = "The effect is not described while an exam question is open.";
    private static final String NO_REASON = "the reason is hidden while an exam question is open";

    private ForecastFilter() {}

    /// Removes the entries that do nothing but show a forecast.
    static List<MenuEntry> withoutMatrices(List<MenuEntry> entries) {
        return apply(
                entries,
                action -> Stream.of(action)
                        .filter(it -> !(it instanceof Action.Processors || it instanceof Action.Logons)));
    }

    /// Removes warnings and reasons. A command that would be refused is offered, and the console reports the error.
    static List<MenuEntry> forExam(List<MenuEntry> entries) {
        return apply(entries, ForecastFilter::forExam);
    }

    private static List<MenuEntry> apply(List<MenuEntry> entries, Function<Action, Stream<Action>> filter) {
        return entries.stream().flatMap(entry -> apply(entry, filter)).toList();
    }

    private static Stream<MenuEntry> apply(MenuEntry entry, Function<Action, Stream<Action>> filter) {
        return switch (entry) {
            case MenuEntry.Item item ->
                filter.apply(item.action()).map(action -> new MenuEntry.Item(item.label(), action));
            case MenuEntry.Submenu menu ->
                Stream.of(apply(menu.entries(), filter))
                        .filter(rest -> !rest.isEmpty())
                        .map(rest -> new MenuEntry.Submenu(menu.label(), menu.state(), rest));
        };
    }

    private static Stream<Action> forExam(Action action) {
        String unless = action.isPossible() ? "" : NO_REASON;
        return switch (action) {
            case Action.Plain it -> Stream.of(new Action.Plain(it.words(), it.command(), ""));
            case Action.Risky it -> {
                Action.Warning warning = it.warning();
                yield Stream.of(new Action.Risky(
                        it.words(),
                        it.command(),
                        "",
                        new Action.Warning(warning.title(), NO_EFFECT, warning.act(), warning.refuse())));
            }
            case Action.Wizard it -> Stream.of(new Action.Wizard(it.words(), it.line(), it.wizard(), unless));
            case Action.Choose it ->
                Stream.of(new Action.Choose(it.words(), it.line(), it.title(), it.values(), unless));
            case Action.Move it -> Stream.of(new Action.Move(it.words(), it.vm(), it.type(), unless));
            case Action.MoveVolume it -> Stream.of(new Action.MoveVolume(it.words(), it.volume(), unless));
            case Action.MoveHost it -> Stream.of(new Action.MoveHost(it.words(), it.vm(), unless));
            case Action.SaveScript _, Action.ViewReplicationHealth _ -> Stream.of(action);
            case Action.Processors _, Action.Logons _ -> Stream.empty();
        };
    }
}
