package io.faultline.database;

/// What a page says while the database cannot be used. It names no host, because anybody may read it.
public enum OutageNotice {
    DISK(
            "The server cannot save or load data",
            "The server's disk may be full. Data that was already saved is not affected. Contact the server "
                    + "administrator, and try again in a minute."),
    UNREACHABLE(
            "The database is unavailable",
            "Your request was not completed. Nothing is saved or acknowledged until the database is back, and "
                    + "timed exams are paused. Work that was already saved is not affected. Try again in a minute."),
    /// The connection broke during a statement or a commit, which may have been applied.
    INTERRUPTED(
            "The database is unavailable",
            "The connection was lost before the database confirmed your request. If you made a change, it may or "
                    + "may not have been saved. Reload the page in a minute, and check before you repeat it."),
    MAINTENANCE(
            "The database is unavailable",
            "The database is being restored or upgraded. Nothing is saved or acknowledged until that is finished. "
                    + "Try again in a few minutes."),
    OUTDATED(
            "This server is out of date",
            "The database is now used with another version of Faultline, or with other labs or rules, so this "
                    + "server saves and acknowledges nothing. Reload the page. If this message stays, ask the "
                    + "server administrator to update and restart the server.");

    private final String title;
    private final String text;

    OutageNotice(String title, String text) {
        this.title = title;
        this.text = text;
    }

    public String title() {
        return title;
    }

    public String text() {
        return text;
    }
}
