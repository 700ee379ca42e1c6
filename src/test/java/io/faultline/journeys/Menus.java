package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.List;
import java.util.function.BiConsumer;

/// Selects an item of the open menu by name, in whichever submenu it is.
///
/// A name is the start of the item's text. Names before the last one are submenus that must contain the item, as
/// in `click(page, "HV02", "Power loss")` or `click(page, "Pause > Drain Roles")`.
public final class Menus {
    private static final String ITEMS = ":scope > [role=menuitem]";

    /// Returns the position of the item at each level. An action is preferred to a submenu of the same name.
    private static final String FIND = """
            (root, path) => {
              const list = (menu, names, positions) => [...menu.querySelectorAll(':scope > [role=menuitem]')]
                .flatMap((item, i) => {
                  const text = (item.querySelector('.menu-words') ?? item).textContent;
                  const opens = item.hasAttribute('aria-haspopup');
                  const it = {names: [...names, ...text.split(' > ')], positions: [...positions, i], opens};
                  return opens ? [it, ...list(item.nextElementSibling, it.names, it.positions)] : [it];
                });
              const parents = path.split(' > '), name = parents.pop(), all = list(root, [], []);
              const found = all.filter(it => it.names.at(-1).startsWith(name)
                && parents.every(parent => it.names.slice(0, -1).includes(parent)));
              if (!found.length) throw new Error(`No "${path}" in: ${all.map(it => it.names.join(' > '))}`);
              return (found.find(it => !it.opens) ?? found[0]).positions;
            }""";

    private Menus() {}

    /// Opens the submenus that lead to the item with the mouse, and returns the item.
    public static Locator item(Page page, String... names) {
        return walk(page, names, (items, position) -> items.nth(position).click(), (_, _) -> {});
    }

    public static void click(Page page, String... names) {
        item(page, names).click();
    }

    /// Selects the item with the arrow keys and Enter.
    public static void press(Page page, String... names) {
        BiConsumer<Locator, Integer> select = (items, position) -> {
            page.keyboard().press("Home");
            for (int i = 0; i < position; i++) {
                page.keyboard().press("ArrowDown");
            }
            assertThat(items.nth(position)).isFocused();
            page.keyboard().press("Enter");
        };
        walk(page, names, select, select);
    }

    private static Locator walk(
            Page page, String[] names, BiConsumer<Locator, Integer> atSubmenu, BiConsumer<Locator, Integer> atItem) {
        Locator menu = page.locator(".menu[popover=auto]:popover-open");
        List<Integer> positions = ((List<?>) menu.evaluate(FIND, String.join(" > ", names)))
                .stream().map(Integer.class::cast).toList();
        for (int position : positions.subList(0, positions.size() - 1)) {
            atSubmenu.accept(menu.locator(ITEMS), position);
            menu = menu.locator(":scope > .menu:popover-open");
        }
        atItem.accept(menu.locator(ITEMS), positions.getLast());
        return menu.locator(ITEMS).nth(positions.getLast());
    }
}
