package io.faultline.course.live;

import io.faultline.account.CurrentPerson;
import io.faultline.account.access.ForInstructors;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.ClassRoll;
import io.faultline.course.access.Teaching;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.Member;
import java.sql.Types;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

/// Lets the staff of a class send messages to all its learners or to one.
@Service
public class Announcements {

    private static final int MAX_LISTED = 50;

    /// An announcement with the number of learners who have marked it as read.
    public record Sent(Announcement announcement, int readBy) {}

    private final Teaching teaching;
    private final ClassRoll roll;
    private final InboxRepository inboxes;
    private final LearnerPages pages;
    private final CurrentPerson current;
    private final JdbcClient sql;
    private final InstantSource clock;

    Announcements(
            Teaching teaching,
            ClassRoll roll,
            InboxRepository inboxes,
            LearnerPages pages,
            CurrentPerson current,
            JdbcClient sql,
            InstantSource clock) {
        this.teaching = teaching;
        this.roll = roll;
        this.inboxes = inboxes;
        this.pages = pages;
        this.current = current;
        this.sql = sql;
        this.clock = clock;
    }

    /// Sends a message to one learner, or without a learner to the class.
    ///
    /// @return why nothing was sent; empty on success
    @ForInstructors
    public Optional<String> send(ClassId id, Optional<PersonId> learner, String message) {
        teaching.own(id, ClassPermission.SUPERVISE);
        if (learner.isPresent()
                && roll.find(id, learner.get()).filter(Member::isIn).isEmpty()) {
            return Optional.of("This learner is not enrolled in the class.");
        }
        Optional<String> problem = message.isBlank() ? Optional.of("Enter a message.") : MessageText.validate(message);
        if (problem.isEmpty()) {
            sql.sql("""
                            insert into announcement (class_id, learner_id, author_id, message, sent_at)
                            values (:class, :learner, :author, :message, :now)""")
                    .param("class", id.value())
                    .param("learner", learner.map(PersonId::value).orElse(null), Types.BIGINT)
                    .param("author", current.require().id().value())
                    .param("message", MessageText.toStored(message))
                    .param("now", clock.instant().atOffset(ZoneOffset.UTC))
                    .update();
            pages.reportChange(learner);
        }
        return problem;
    }

    /// Removes an announcement from the learners' pages.
    @ForInstructors
    public void withdraw(ClassId id, long announcement) {
        teaching.own(id, ClassPermission.SUPERVISE);
        sql.sql("update announcement set withdrawn_at = ? where id = ? and class_id = ? and withdrawn_at is null")
                .params(clock.instant().atOffset(ZoneOffset.UTC), announcement, id.value())
                .update();
        pages.reportChange(Optional.empty());
    }

    /// Returns the latest announcements that are neither withdrawn nor expired, newest first.
    @ForInstructors
    public List<Sent> findSent(ClassId id) {
        teaching.own(id, ClassPermission.VIEW);
        var latest = inboxes.findAnnouncements(List.of(id)).stream()
                .limit(MAX_LISTED)
                .toList();
        Map<Long, Integer> readers = new HashMap<>();
        sql.sql("""
                        select announcement_id, count(*) from announcement_read
                        where announcement_id = any(:ids) group by announcement_id""")
                .param("ids", latest.stream().map(Announcement::id).toArray(Long[]::new))
                .query(row -> {
                    readers.put(row.getLong(1), row.getInt(2));
                });
        return latest.stream()
                .map(one -> new Sent(one, readers.getOrDefault(one.id(), 0)))
                .toList();
    }
}
