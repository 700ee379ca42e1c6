/// Leading a class: who is online, announcements, help requests and answer charts.
/// [io.faultline.course.live.LearnerPages] keeps the open pages of a server up to date.
@NullMarked
@NamedInterface("live")
package io.faultline.course.live;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
