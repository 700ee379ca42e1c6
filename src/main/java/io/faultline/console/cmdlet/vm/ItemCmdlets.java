package io.faultline.console.cmdlet.vm;

import io.faultline.console.ShellError;
import io.faultline.console.budget.Budget;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.ScriptFiles;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Row;
import io.faultline.console.rows.Wildcard;
import io.faultline.fabric.vm.DataDisk;
import io.faultline.precondition.VhdPreconditions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/// `Get-Item` and `Get-ChildItem` for [FileItems] and [ScriptFiles].
final class ItemCmdlets {
    private static final long FOLDER = -1;
    private static final String SCOPE =
            "volumes, VM folders, virtual hard disks and items that this console has created";
    private static final Parameter PATH = Parameter.of(
                    "Path", Names.OTHER, "Specifies the paths. Wildcards are permitted.")
            .called("LiteralPath")
            .at(0)
            .list()
            .piped(Kind.FILE_SYSTEM_ITEM);
    private static final Parameter FORCE =
            Parameter.flag("Force", "Includes hidden items. No simulated item is hidden.");

    private ItemCmdlets() {}

    static Cmdlet getItem() {
        return Cmdlet.of(
                "Get-Item",
                Module.MANAGEMENT,
                "Gets " + SCOPE + ".",
                "Get-Item C:\\ClusterStorage",
                (Body.Query) call -> list(call, false),
                PATH.required(),
                FORCE);
    }

    static Cmdlet getChildItem() {
        return Cmdlet.of(
                "Get-ChildItem",
                Module.MANAGEMENT,
                "Lists " + SCOPE + ", or the certificates in Cert:\\LocalMachine\\My.",
                "Get-ChildItem C:\\ClusterStorage -Recurse -Filter *.vhdx",
                (Body.Query) call -> list(call, true),
                PATH,
                Parameter.of("Filter", Names.OTHER, "Specifies a pattern for the names.")
                        .at(1),
                Parameter.of("Include", Names.OTHER, "Specifies the names to include.")
                        .list(),
                Parameter.of("Exclude", Names.OTHER, "Specifies the names to omit.")
                        .list(),
                Parameter.flag("Recurse", "Includes the contents of subfolders."),
                Parameter.flag("File", "Lists only files."),
                Parameter.flag("Directory", "Lists only folders."),
                FORCE);
    }

    private static Listing list(Call call, boolean children) {
        ScriptFiles files = call.variables().environment().files();
        NavigableMap<String, Long> items = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        files.list(call).forEach((path, length) -> add(items, path, length));
        FileItems.simulated(call).stream()
                .filter(item -> VhdPreconditions.isOnline(call.state(), item.volume()))
                .forEach(item -> add(items, item.path(), item.bytes()));
        boolean recurse = call.has("Recurse");
        BiPredicate<String, Long> wanted = filter(call);
        List<Row> rows = new ArrayList<>();
        List<ShellError> errors = new ArrayList<>();
        for (String text : call.has("Path") ? call.texts("Path") : List.of(".")) {
            if (CertificateStore.isPath(text)) {
                CertificateStore.list(call, text, children, errors).stream()
                        .filter(certificate -> wanted.test(certificate.known(), 0L))
                        .forEach(rows::add);
                continue;
            }
            if (!ScriptFiles.isPath(text.replaceAll("[*?]", "x"))) {
                throw call.notSupported("The path '" + text + "'", "Specify a file or folder.");
            }
            String path = FileItems.fullName(call, text);
            boolean pattern = !items.containsKey(path) && Wildcard.isPattern(path);
            if (!pattern && !items.containsKey(path)) {
                if (path.toLowerCase(Locale.ROOT).endsWith(DataDisk.END) || !files.exists(call, path)) {
                    errors.add(ScriptFiles.notFound(call, path).error());
                    continue;
                }
                items.put(path, FOLDER);
            }
            boolean opens = children && !pattern && items.getOrDefault(path, FOLDER) == FOLDER;
            if (opens || pattern) {
                call.warn("This simulator lists only " + SCOPE + ". Configuration, ISO and other files are missing.");
            }
            Budget.work(10L * items.size());
            long depth = depth(path) + (opens ? 1 : 0);
            items.forEach((name, bytes) -> {
                boolean matches = opens
                        ? name.regionMatches(true, 0, path + "\\", 0, path.length() + 1)
                        : pattern ? Wildcard.matches(path, name) : name.equalsIgnoreCase(path);
                if (matches && (recurse || depth(name) == depth) && wanted.test(leaf(name), bytes)) {
                    Row row = row(name, bytes);
                    rows.add(
                            bytes == FOLDER || name.toLowerCase(Locale.ROOT).endsWith("vhdx")
                                    ? FileTimes.addTo(row)
                                    : row);
                }
            });
        }
        return Listing.of(rows, errors);
    }

    private static BiPredicate<String, Long> filter(Call call) {
        String filter = call.text("Filter").orElse("*");
        List<String> include = call.texts("Include");
        List<String> exclude = call.texts("Exclude");
        boolean onlyFiles = call.has("File");
        boolean onlyFolders = call.has("Directory");
        return (name, bytes) -> !(bytes == FOLDER ? onlyFiles : onlyFolders)
                && Wildcard.matches(filter, name)
                && (include.isEmpty() || include.stream().anyMatch(one -> Wildcard.matches(one, name)))
                && exclude.stream().noneMatch(one -> Wildcard.matches(one, name));
    }

    /// Adds an item and the folders above it.
    private static void add(Map<String, Long> items, String path, long bytes) {
        Budget.work(path.length());
        for (int end = path.indexOf('\\', 2); end > 0; end = path.indexOf('\\', end + 1)) {
            items.put(path.substring(0, end), FOLDER);
        }
        if (!path.endsWith("\\")) {
            items.put(path, bytes);
        }
    }

    private static long depth(String path) {
        return path.chars().filter(character -> character == '\\').count();
    }

    private static String leaf(String path) {
        return path.substring(path.lastIndexOf('\\') + 1);
    }

    private static String withRootSeparator(String path) {
        return path.endsWith(":") ? path + "\\" : path;
    }

    private static Row row(String path, long bytes) {
        boolean folder = bytes == FOLDER;
        String name = leaf(path);
        int dot = name.contains(".") ? name.lastIndexOf('.') : name.length();
        String parent = withRootSeparator(path.substring(0, Math.max(0, path.lastIndexOf('\\'))));
        return Row.of(Kind.FILE_SYSTEM_ITEM)
                .with("Name", name)
                .with("FullName", withRootSeparator(path))
                .with("BaseName", folder ? name : name.substring(0, dot))
                .with("Extension", name.substring(dot))
                .with("DirectoryName", folder ? null : parent)
                .with("Attributes", folder ? "Directory" : "Archive")
                .with("Mode", folder ? "d-----" : "-a----")
                .with("Length", folder ? null : bytes)
                .with("PSIsContainer", folder)
                .with("Exists", true)
                .known(withRootSeparator(path));
    }
}
