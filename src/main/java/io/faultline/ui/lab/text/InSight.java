package io.faultline.ui.lab.text;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.NativeButton;

/// Keeps what is to be done now at the edge of a text that scrolls, however long that text is: parts with the class
/// `now` stick one below the other. Where there is no room for all, the task goes first; what is higher than most of
/// the pane goes on when one scrolls. When another task has its turn, the text goes along to it, and no further than to
/// the end of the task before: what came of that, and all that is to be read first, stays on the screen.
///
/// A task with a question does not stick, because its card would cover the text that the question refers to. While the
/// card is out of sight, a button below the text scrolls to it.
final class InSight {
    private static final String KEEP = """
            const text = this;
            if (text.keepsInSight) return;
            text.keepsInSight = true;
            let task = null;
            const question = () => text.querySelector('.task.now:has(> .asked-card)');
            const offer = () => {
              const card = question()?.getBoundingClientRect();
              const pane = text.getBoundingClientRect();
              const seen = card && Math.min(card.bottom, pane.bottom) - Math.max(card.top, pane.top);
              $0.toggleAttribute('data-offered', Boolean(card) && seen < Math.min(card.height, pane.height) - 1);
            };
            text.addEventListener('scroll', offer, {passive: true});
            $0.addEventListener('click', () => {
              question()?.scrollIntoView({block: 'nearest'});
              question()?.querySelector('.asked-card').focus({preventScroll: true});
            });
            const seen = new ResizeObserver(() => place());
            const goAlong = (now, parts) => {
              const held = parts.map(part => part.style.position);
              parts.forEach(part => { part.style.position = 'static'; });
              const tasks = [...text.querySelectorAll('.task')];
              const before = tasks[tasks.indexOf(now) - 1]?.getBoundingClientRect();
              const end = Math.max(...parts.map(part => part.getBoundingClientRect().bottom));
              parts.forEach((part, i) => { part.style.position = held[i]; });
              const pane = text.getBoundingClientRect();
              const way = before ? Math.min(before.bottom, Math.max(before.top, end - text.clientHeight)) : end - text.clientHeight;
              text.scrollBy({top: way - pane.top, behavior: matchMedia('(prefers-reduced-motion: reduce)').matches ? 'instant' : 'smooth'});
            };
            const place = () => {
              const room = Math.round(text.clientHeight * 0.72);
              const high = parts => parts.reduce((sum, part) => sum + part.offsetHeight, 0);
              const all = [...text.querySelectorAll('.now')];
              const parts = question() ? [] : high(all) > room ? all.filter(part => part.matches('.task')) : all;
              all.forEach(part => { part.style.position = parts.includes(part) ? '' : 'static'; });
              const heights = parts.map(part => part.offsetHeight);
              const whole = high(parts);
              const over = Math.min(0, room - whole);
              let above = over;
              parts.forEach((part, i) => {
                part.style.top = above + 'px';
                above += heights[i];
                part.style.bottom = whole + 2 * over - above + 'px';
              });
              text.style.scrollPaddingBottom = whole + over + 'px';
              offer();
              return all;
            };
            const turn = () => {
              const parts = place();
              seen.disconnect();
              [text, ...parts].forEach(part => seen.observe(part));
              const now = parts.find(part => part.matches('.task')) ?? null;
              if (now && task?.isConnected && task !== now) goAlong(now, parts);
              task = now ?? task;
            };
            let asked = 0;
            new MutationObserver(() => { cancelAnimationFrame(asked); asked = requestAnimationFrame(turn); })
              .observe(text, {subtree: true, childList: true, attributeFilter: ['class']});
            turn();""";

    private InSight() {}

    /// @param text what scrolls
    /// @return the button that scrolls to the open question, to be placed below the text
    static Component keep(Component text) {
        NativeButton toQuestion = new NativeButton("Go to the open question");
        toQuestion.addClassName("to-question");
        text.addAttachListener(attach -> text.getElement().executeJs(KEEP, toQuestion));
        return toQuestion;
    }

    static void mark(Component part, boolean now) {
        part.getElement().getClassList().set("now", now);
    }
}
