package io.faultline.planning.assessment.check;

import static io.faultline.advisor.ScenarioField.BACKUP_INTERVAL;
import static io.faultline.advisor.ScenarioField.BACKUP_LINK;
import static io.faultline.advisor.ScenarioField.BETWEEN_SITES;

import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.facts.BackupTransfer;
import io.faultline.planning.design.GroupFigure;
import io.faultline.planning.design.PlanningValues;
import io.faultline.planning.design.VmGroup;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// Calculates the load of off-site backups on their link, and how long they take.
public final class BackupLoad {

    private BackupLoad() {}

    /// Without a link of their own, backups share the WAN link with replication.
    public static boolean usesWanLink(CheckContext context) {
        return !context.values.isStated(BACKUP_LINK) && context.values.isStated(BETWEEN_SITES);
    }

    /// No backup is larger than the disks.
    public static BackupTransfer of(CheckContext context) {
        boolean onWan = usesWanLink(context);
        Predicate<VmGroup> sent = group -> group.usesBackup() || (onWan && group.usesSecondSite());
        GroupFigure.Total writes = context.sustainedWrites(sent);
        long interval = context.values.time(BACKUP_INTERVAL, TimeUnit.SECONDS);
        long disks = context.design.groups().stream().filter(sent).allMatch(VmGroup::usesBackup)
                ? context.diskBytes(VmGroup::usesBackup)
                : 0;
        long fullBackupRate = disks > 0 && interval > 0 ? Math.ceilDiv(disks, interval) : Long.MAX_VALUE;
        long rate = Math.min(writes.amount(), fullBackupRate);
        String basis = rate < writes.amount()
                ? "a full backup at a rate"
                : writes.equals(context.design.totals().writes(sent)) ? "peak writes" : "average writes";
        long link = context.stated(onWan ? BETWEEN_SITES : BACKUP_LINK);
        long plannedRate =
                writes.complete() ? rate : Math.clamp(context.planning.sustainedWrites(sent), rate, fullBackupRate);
        long plannedLink = plannedSpeed(link, context);
        boolean oneSideMissing = writes.complete() == (link == 0);
        return new BackupTransfer(
                interval,
                onWan ? "WAN link" : "backup link",
                link,
                basis,
                rate,
                writes.complete(),
                interval == 0 ? 0 : LinkSizing.withHeadroom(rate, context.limits),
                transferSeconds((double) rate * (double) interval, link),
                context.values.given().has(BACKUP_INTERVAL)
                        ? 0
                        : transferSeconds((double) context.diskBytes(VmGroup::usesBackup), link),
                writes.complete() ? 0 : ReplicationLink.supportedWrites(link, context.limits),
                oneSideMissing && interval > 0
                        ? PlanningValues.ratio(LinkSizing.withHeadroom(plannedRate, context.limits), plannedLink)
                        : 0,
                plannedLink,
                isNightly(context) ? arrivalSeconds(rate, writes.complete(), link, context) : 0);
    }

    /// Returns the interval plus the time that a backup takes to arrive, since the previous one is the latest until
    /// then. The RPO of a nightly backup counts from backup to backup.
    static Duration dataLoss(CheckContext context) {
        BackupTransfer transfer = of(context);
        return context.values
                .get(BACKUP_INTERVAL)
                .plusSeconds(
                        isNightly(context)
                                ? 0
                                : arrivalSeconds(
                                        transfer.changeBytesPerSecond(),
                                        transfer.complete(),
                                        transfer.linkBitsPerSecond(),
                                        context));
    }

    private static boolean isNightly(CheckContext context) {
        return context.values.get(BACKUP_INTERVAL).compareTo(context.limit(ProductLimit.NIGHTLY_BACKUP_INTERVAL)) >= 0;
    }

    /// Uses planning values for missing figures. A link that cannot keep up fails a rule of its own.
    private static long arrivalSeconds(long changeRate, boolean complete, long link, CheckContext context) {
        long interval = context.values.time(BACKUP_INTERVAL, TimeUnit.SECONDS);
        long rate = complete
                ? changeRate
                : Math.max(Math.max(1, changeRate), context.planning.sustainedWrites(VmGroup::usesBackup));
        return Math.min(interval, transferSeconds((double) rate * (double) interval, plannedSpeed(link, context)));
    }

    private static long plannedSpeed(long statedBitsPerSecond, CheckContext context) {
        return statedBitsPerSecond == 0 ? context.limit(ProductLimit.BACKUP_LINK) : statedBitsPerSecond;
    }

    /// Rounds up to whole minutes; 0 without a link speed.
    private static long transferSeconds(double bytes, long bitsPerSecond) {
        return bitsPerSecond == 0
                ? 0
                : (long) Math.min(Integer.MAX_VALUE, Math.ceil(bytes * Byte.SIZE / (double) bitsPerSecond / 60) * 60);
    }
}
