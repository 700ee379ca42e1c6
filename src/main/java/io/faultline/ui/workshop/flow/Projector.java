package io.faultline.ui.workshop.flow;

import com.vaadin.flow.component.html.NativeButton;

/// Makes the page readable from the back row: as large as fits, with secondary controls hidden and the menu closed.
/// It stays until it is pressed again or another page is opened.
public final class Projector extends NativeButton {

    public Projector(String label) {
        super(label);
        addClassNames("btn", "projector");
        getElement().setAttribute("aria-pressed", "false").executeJs("""
                const root = document.documentElement;
                const show = on => {
                  on ? root.setAttribute('data-scale', 'projector') : root.removeAttribute('data-scale');
                  this.setAttribute('aria-pressed', on);
                };
                this.addEventListener('click', () => {
                    show(root.dataset.scale !== 'projector');
                    const menu = document.querySelector('.flow-menu[aria-expanded="true"]');
                    menu?.focus();
                    menu?.click();
                });
                show(false)""");
        addDetachListener(
                gone -> gone.getUI().getPage().executeJs("document.documentElement.removeAttribute('data-scale')"));
    }
}
