package io.faultline.advisor.facts;

import io.faultline.advisor.Piece;

/// The kind of change that resolves a check. The rule names it, and Java sizes it.
public enum Remedy {
    NONE(Piece.SETTING),
    ADD_HOSTS(Piece.HOSTS),
    ADD_CORES(Piece.HOSTS),
    ADD_MEMORY(Piece.MEMORY),
    PROVIDE_SPARE_MEMORY(Piece.MEMORY),
    ADD_SECOND_SITE(Piece.SECOND_SITE),
    EQUIP_SECOND_SITE(Piece.MEMORY),
    CHOOSE_NEARBY_SITE(Piece.LINE),
    JOIN_SITES(Piece.SECOND_SITE),
    SPLIT_SITES(Piece.OTHER),
    BALANCE_SITES(Piece.HOSTS),
    CREATE_CLUSTER(Piece.SETTING),
    REMOVE_RESTRICTION(Piece.SETTING),
    JOIN_DOMAIN(Piece.OTHER),
    LICENSE_DATACENTER(Piece.DATACENTER),
    UPGRADE_WINDOWS(Piece.WINDOWS),
    MATCH_VERSIONS(Piece.WINDOWS),
    ADD_SHARED_STORAGE(Piece.SHARED_STORAGE),
    REPLICATE_VOLUMES(Piece.SETTING),
    MOVE_TO_POOL(Piece.SETTING),
    ADD_DRIVES(Piece.DRIVES),
    ADD_CACHE_DRIVES(Piece.DRIVES),
    USE_FLASH(Piece.DRIVES),
    CHANGE_RESILIENCY(Piece.SETTING),
    DIVIDE_VOLUMES(Piece.SETTING),
    ADD_SECOND_SITE_STORAGE(Piece.DRIVES),
    CONFIGURE_WITNESS(Piece.WITNESS),
    BALANCE_VOTES(Piece.WITNESS),
    /// With a warning: the reader gets a condition, and the design stays as it is.
    CHECK_WITNESS(Piece.WITNESS),
    USE_CLOUD_WITNESS(Piece.WITNESS),
    USE_FILE_SHARE_WITNESS(Piece.WITNESS),
    USE_DISK_WITNESS(Piece.WITNESS),
    ENABLE_COMPATIBILITY_MODE(Piece.SETTING),
    USE_ONE_VENDOR(Piece.PROCESSORS),
    ORDER_CURRENT_PROCESSORS(Piece.SETTING),
    USE_KERBEROS(Piece.SETTING),
    USE_SMB(Piece.SETTING),
    USE_NTFS(Piece.SETTING),
    UPGRADE_HOST_NETWORK(Piece.NETWORK),
    UPGRADE_LINK(Piece.LINE),
    SEED_REPLICAS(Piece.SETTING),
    REPAIR_REPLICAS(Piece.SETTING),
    USE_DEFAULT_FREQUENCY(Piece.SETTING),
    USE_SHORTEST_FREQUENCY(Piece.SETTING),
    LIMIT_RECOVERY_POINTS(Piece.SETTING),
    REPLICATE_APPLICATION(Piece.SETTING),
    ARRANGE_RESTORE_HOSTS(Piece.SETTING),
    SCHEDULE_BACKUP(Piece.SETTING),
    TEST_RESTORE(Piece.SETTING),
    REDUCE_DATA_LOSS(Piece.SETTING),
    REDUCE_DOWNTIME(Piece.SETTING),
    APPROVE_AZURE(Piece.AZURE),
    ADD_VOLUME(Piece.VOLUME),
    INSTALL_LOCAL_DRIVES(Piece.DRIVES),
    JOIN_DOMAIN_OR_UPGRADE(Piece.WINDOWS),
    USE_THREE_WAY_MIRROR(Piece.SETTING);

    private final Piece piece;

    Remedy(Piece piece) {
        this.piece = piece;
    }

    /// Returns what the remedy usually requires. The sized change may require something else.
    public Piece piece() {
        return piece;
    }
}
