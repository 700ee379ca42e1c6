package io.faultline.planning.inventory.reader;

/// A file to import. The content is not copied, and the name does not decide how it is read.
@SuppressWarnings("ArrayRecordComponent")
public record InventoryFile(String name, byte[] content) {

    @Override
    public String toString() {
        return "inventory file of " + content.length + " bytes";
    }

    static String withoutFolder(String name) {
        return name.substring(Math.max(name.lastIndexOf('/'), name.lastIndexOf('\\')) + 1);
    }
}
