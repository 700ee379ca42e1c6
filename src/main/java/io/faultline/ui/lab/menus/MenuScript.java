package io.faultline.ui.lab.menus;

/// The browser side of [MenuPopup]: placement, submenus and the keys of the ARIA menu pattern.
///
/// A submenu is the element that follows its item. It opens without a request to the server.
final class MenuScript {

    /// Opens the menu at the window coordinates `$0`, `$1`.
    static final String OPEN = """
            const root = this, EDGE = 4;
            const itemsOf = menu => [...menu.querySelectorAll(':scope > [role=menuitem]')];
            const itemAt = event => event.target.closest('[role=menuitem]');
            const opens = item => item?.hasAttribute('aria-haspopup');
            const place = (menu, x, y) => {
                menu.style.left = Math.max(EDGE, Math.min(x, innerWidth - menu.offsetWidth - EDGE)) + 'px';
                menu.style.top = Math.max(EDGE, Math.min(y, innerHeight - menu.offsetHeight - EDGE)) + 'px';
            };
            const collapse = menu => menu.querySelectorAll('[aria-expanded=true]').forEach(item => {
                if (item.nextElementSibling.contains(document.activeElement)) item.focus({preventScroll: true});
                item.setAttribute('aria-expanded', 'false');
                item.nextElementSibling.hidePopover();
            });
            const expand = (item, mayCover) => {
                if (item.getAttribute('aria-expanded') === 'true') return;
                collapse(item.parentElement);
                if (!opens(item)) return;
                const submenu = item.nextElementSibling, row = item.getBoundingClientRect();
                item.setAttribute('aria-expanded', 'true');
                submenu.showPopover();
                const width = submenu.offsetWidth;
                if (row.right + width + EDGE <= innerWidth) place(submenu, row.right, row.top - 5);
                else if (row.left - width >= EDGE) place(submenu, row.left - width, row.top - 5);
                else if (mayCover) place(submenu, row.left + 16, row.bottom);
                else collapse(item.parentElement);
            };
            const enter = item => {
                expand(item, true);
                itemsOf(item.nextElementSibling)[0].focus();
            };
            let hover;
            root.addEventListener('keydown', event => {
                clearTimeout(hover);
                const key = event.key, item = itemAt(event), menu = event.target.closest('[role=menu]');
                const all = itemsOf(menu), at = all.indexOf(item);
                const to = next => { collapse(menu); next?.focus(); };
                if (key === 'ArrowDown') to(all[(at + 1) % all.length]);
                else if (key === 'ArrowUp') to(all.at(Math.max(at, 0) - 1));
                else if (key === 'Home') to(all[0]);
                else if (key === 'End') to(all.at(-1));
                else if (key === 'ArrowRight' && opens(item)) enter(item);
                else if ((key === 'ArrowLeft' || key === 'Escape') && menu !== root) collapse(menu.parentElement);
                else if (key === 'Tab') root.hidePopover();
                else if (/^[a-z]$/i.test(key) && !event.ctrlKey && !event.altKey && !event.metaKey) {
                    const begins = other => other.textContent.trim().toLowerCase().startsWith(key.toLowerCase());
                    to([...all.slice(at + 1), ...all.slice(0, at + 1)].find(begins));
                } else return;
                event.preventDefault();
                event.stopPropagation();
            });
            // Waits until the pointer rests, so that it can cross other items on its way into a submenu.
            root.addEventListener('pointermove', event => {
                clearTimeout(hover);
                const item = itemAt(event);
                if (!item || event.pointerType !== 'mouse') return;
                hover = setTimeout(() => {
                    if (!item.offsetWidth) return;
                    item.focus({preventScroll: true});
                    expand(item, false);
                }, 150);
            });
            root.addEventListener('pointerleave', () => clearTimeout(hover));
            root.addEventListener('click', event => {
                clearTimeout(hover);
                const item = itemAt(event);
                if (opens(item)) enter(item);
                else if (item && item.getAttribute('aria-disabled') !== 'true') root.hidePopover();
            }, true);
            root.addEventListener('toggle', event => {
                if (event.newState !== 'closed') return;
                collapse(root);
                root.dispatchEvent(new CustomEvent('fl-closed'));
            });
            root.addEventListener('contextmenu', event => event.preventDefault());
            root.showPopover();
            place(root, $0, $1);
            itemsOf(root)[0]?.focus();
            """;

    private MenuScript() {}
}
