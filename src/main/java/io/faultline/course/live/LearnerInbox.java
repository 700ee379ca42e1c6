package io.faultline.course.live;

import java.util.List;

/// What every page of a learner shows of their class.
///
/// @param announcements the recent ones, newest first
/// @param unread those of them that the learner has not marked as read
public record LearnerInbox(List<Announcement> announcements, List<Announcement> unread, boolean waitingForHelp) {

    public static final LearnerInbox EMPTY = new LearnerInbox(List.of(), List.of(), false);

    public LearnerInbox {
        announcements = List.copyOf(announcements);
        unread = List.copyOf(unread);
    }
}
