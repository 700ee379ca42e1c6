package io.faultline.course.administration;

import io.faultline.course.access.Audit;
import io.faultline.course.access.PeriodicJob;
import io.faultline.course.access.UndoHandler;
import io.faultline.course.access.UndoLog;
import io.faultline.course.classes.UndoableAction;
import io.faultline.course.store.CourseTables;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Finds the handler of an undoable action, and makes expired actions final.
@Component
final class UndoHandlers implements PeriodicJob {

    private static final Logger LOG = LoggerFactory.getLogger(UndoHandlers.class);

    private final List<UndoHandler> handlers;
    private final UndoLog log;
    private final CourseTables classes;
    private final Audit audit;

    UndoHandlers(List<UndoHandler> handlers, UndoLog log, CourseTables classes, Audit audit) {
        this.handlers = handlers;
        this.log = log;
        this.classes = classes;
        this.audit = audit;
    }

    UndoHandler of(UndoableAction action) {
        return handlers.stream()
                .filter(handler -> handler.kind().equals(action.kind()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("No handler for actions of the kind " + action.kind()));
    }

    @Override
    public void runPeriodically() {
        for (UndoableAction action : log.findExpired()) {
            try {
                expire(action);
            } catch (RuntimeException failure) {
                LOG.error("Action {} ({}) could not be made final; retrying", action.id(), action.kind(), failure);
            }
        }
    }

    private void expire(UndoableAction action) {
        classes.findClassEvenIfDeleted(action.classId())
                .ifPresent(courseClass -> audit.change(courseClass.course(), () -> {
                    if (log.remove(action.id())) {
                        of(action).expire(courseClass, action);
                    }
                    return action;
                }));
    }
}
