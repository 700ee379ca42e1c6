package io.faultline.planning.inventory.reader;

import java.util.regex.Pattern;

/// Tells the notes that only say which columns were read from those that need attention.
///
/// Stored inventories keep their notes as text, so the wording decides. Any other wording is a warning.
public final class RoutineNotes {
    private static final Pattern ROUTINE = Pattern.compile(
            "[^']*: (Read [\\w' ]+ from|The disks in|The processors are multiplied by|Each row is read as a host, named by) '"
                    + "|[^']*: Column '.*' indicates that the VMs run on VMware"
                    + "|Storage is the capacity of the virtual disks");

    private RoutineNotes() {}

    public static boolean isRoutine(String note) {
        return ROUTINE.matcher(note).lookingAt();
    }
}
