package io.faultline.planning.result.failure;

/// The loss of one component.
///
/// @param component the name of the host, array, drive, site, witness or link
public record SingleFailure(Kind kind, String component) {

    public enum Kind {
        HOST("Host"),
        STORAGE("Storage"),
        SITE("Site"),
        WITNESS("Witness"),
        WAN_LINK("WAN link");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    public String title() {
        return kind.title() + " failure: " + component;
    }
}
