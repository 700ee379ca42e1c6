package io.faultline.ui.admission;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.server.VaadinSession;
import io.faultline.coordination.gate.WaitListener;
import io.faultline.coordination.gate.WorkPermit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Lets a page wait for a slot without the lock of its session, and shows its place in the queue.
///
/// The user's other tabs keep working meanwhile. The waiting page receives updates, but [PageRequestOrderFilter] holds
/// back its own requests, so that its events still run one after the other.
final class PageWait implements WaitListener {
    private final UI ui;
    private final VaadinSession session;
    private int releasedHolds;
    private @Nullable QueueNotice notice;

    private PageWait(UI ui) {
        this.ui = ui;
        this.session = ui.getSession();
    }

    /// Waits on behalf of the current page, if there is one. The session is locked as before when this method ends.
    static WorkPermit forSlot(Function<WaitListener, WorkPermit> enter) {
        UI ui = UI.getCurrent();
        if (ui == null || ui.getSession() == null || !ui.getSession().hasLock()) {
            return enter.apply(WaitListener.NONE);
        }
        var wait = new PageWait(ui);
        try {
            return enter.apply(wait);
        } finally {
            wait.end();
        }
    }

    @Override
    public void beforeWaiting() {
        while (session.hasLock()) {
            releasedHolds++;
            session.unlock();
        }
    }

    @Override
    public void stillWaiting(int position) {
        // Waiting for a busy session here could leave a slot unused that has just been granted.
        if (position == 0 || !session.getLockInstance().tryLock()) {
            return;
        }
        try {
            if (notice == null) {
                notice = new QueueNotice();
                ui.getElement().appendChild(notice.getElement());
            }
            notice.show(position);
        } finally {
            session.unlock();
        }
    }

    private void end() {
        for (; releasedHolds > 0; releasedHolds--) {
            session.lock();
        }
        if (notice != null) {
            notice.getElement().removeFromParent();
        }
    }
}
