package io.faultline.console.cmdlet;

import io.faultline.connectivity.FileShare;
import io.faultline.console.ShellError;
import io.faultline.console.ShellFailure;
import io.faultline.console.budget.Budget;
import io.faultline.console.budget.SizeEstimator;
import io.faultline.console.budget.ValueHolder;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Row;
import io.faultline.fabric.HostId;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.CsvNames;
import io.faultline.precondition.VhdPreconditions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The folders and text files that the scripts of one console have created. They count toward the memory of the
/// console, and nothing is read from or written to the server's disk.
public final class ScriptFiles implements ValueHolder {
    /// The initial working directory.
    public static final String HOME = "C:\\Users\\Administrator";

    public static final String TEMP = HOME + "\\AppData\\Local\\Temp";

    private static final int MAX_PATH = 260;
    private static final Pattern BUILT_IN = Pattern.compile(
            "(?i)C:(\\\\(ClusterStorage|Windows(\\\\Temp)?|Users(\\\\Administrator(\\\\(Desktop|Documents|AppData\\\\Local\\\\Temp))?)?))?");

    /// Paths that can exist without a script having created them.
    private static final Pattern UNKNOWN = Pattern.compile(
            "(?i)\\\\\\\\.*|C:\\\\(Windows\\\\(?!Temp)|Program).*|[D-Z]:|.*\\.(a?vhd.?|vmcx|vmrs|iso|exe|dll|ps[md]?1)");

    private final NavigableMap<String, String> texts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, String> locations = new TreeMap<>();
    private final Set<String> changed = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    /// Returns whether a text is the path of one file or folder, as opposed to a pattern or a registry key.
    public static boolean isPath(String path) {
        return !path.isBlank()
                && path.length() <= MAX_PATH
                && withoutProvider(path).matches("([A-Za-z]:)?[^:*?\"<>|]*");
    }

    /// Returns the absolute form of a path, without a trailing backslash.
    public static String fullName(Call call, String path) {
        return resolve(call.variables().environment().files().location(call.state()), path);
    }

    /// Returns the working directory on the computer where the console is.
    public String location(FabricState state) {
        return locations.getOrDefault(state.directory().session().computer(), HOME);
    }

    public void setLocation(Call call, String path) {
        String name = fullName(call, path);
        if (!isPath(name)) {
            throw unsupported(call, path);
        }
        locations.put(call.state().directory().session().computer(), name.length() == 2 ? name + "\\" : name);
    }

    private static String resolve(String location, String path) {
        String text = withoutProvider(path).replace('/', '\\');
        String absolute = text.startsWith("\\\\") || text.startsWith(":", 1)
                ? text
                : text.startsWith("\\") ? location.substring(0, 2) + text : location + "\\" + text;
        List<String> parts = new ArrayList<>();
        for (String part : absolute.split("\\\\", -1)) {
            if (part.equals("..") && parts.size() > 1) {
                parts.removeLast();
            } else if (!part.matches("\\.{0,2}")) {
                parts.add(part);
            }
        }
        return (absolute.startsWith("\\\\") ? "\\\\" : "") + String.join("\\", parts);
    }

    /// Returns whether a path exists.
    ///
    /// @throws io.faultline.console.ShellFailure if the simulator cannot know
    public boolean exists(Call call, String path) {
        if (isPath(path) && !isAvailable(call, path)) {
            return false;
        }
        if (read(call, path).isPresent()
                || !children(key(call, path)).isEmpty()
                || BUILT_IN.matcher(fullName(call, path)).matches()) {
            return true;
        }
        if (UNKNOWN.matcher(fullName(call, path)).matches()) {
            throw unsupported(call, path);
        }
        return false;
    }

    /// Warns if a file is written to a folder of drive C: that neither Windows nor a script has created.
    public void warnIfFolderIsMissing(Call call, String path) {
        if (!isPath(path)) {
            return;
        }
        String name = fullName(call, path);
        String folder = name.substring(0, Math.max(0, name.lastIndexOf('\\')));
        if (folder.matches("(?i)C:\\\\(?!ClusterStorage).*")
                && !UNKNOWN.matcher(folder).matches()
                && !exists(call, folder)) {
            call.warn("This console has not created the folder '" + folder
                    + "'. On Windows, this command fails if it is missing. Run New-Item -ItemType Directory first.");
        }
    }

    public Optional<String> read(Call call, String path) {
        return Optional.ofNullable(texts.get(key(call, path)));
    }

    /// Stores a file, and offers it for download when the script ends.
    public void write(Call call, String path, String text, boolean append) {
        String key = key(call, path);
        put(key, append ? texts.getOrDefault(key, "") + text : text);
        changed.add(key);
    }

    /// Stores a file that the caller offers for download itself.
    public void keep(Call call, String path, String text) {
        put(key(call, path), text);
        changed.remove(key(call, path));
    }

    public void createFolder(Call call, String path) {
        put(key(call, path) + "\\", "");
    }

    /// Remembers a folder of a host, which still exists after a VM has left it.
    public void keepFolder(HostId host, String path) {
        put(key(host.name(), resolve(HOME, path)) + "\\", "");
    }

    /// Returns the lengths of the items that this computer sees, by path. Folders end with a backslash.
    public Map<String, Integer> list(Call call) {
        Budget.work(10L * texts.size());
        Map<String, Integer> items = new TreeMap<>();
        texts.forEach((key, text) -> {
            String name = key.substring(key.indexOf('|') + 1);
            if (key.equals(key(call.state().directory().session().computer(), name)) && isAvailable(call, name)) {
                items.put(name, text.length());
            }
        });
        return items;
    }

    /// Stores the switch in the configuration of a planned VM, or forgets it if the name is null.
    public void planSwitch(String adapter, @Nullable String switchName) {
        if (switchName == null) {
            texts.remove("|" + adapter);
        } else {
            put("|" + adapter, switchName);
        }
    }

    public Optional<String> plannedSwitch(String adapter) {
        return Optional.ofNullable(texts.get("|" + adapter));
    }

    /// Removes a `FileSystem::` prefix.
    public static String withoutProvider(String path) {
        return path.replaceFirst("(?i)^(Microsoft\\.PowerShell\\.Core\\\\)?FileSystem::", "");
    }

    /// Deletes a file or a folder with its contents, and returns whether a script had created it.
    public boolean delete(Call call, String path) {
        String key = key(call, path);
        boolean found = texts.remove(key) != null || !children(key).isEmpty();
        children(key).clear();
        return found;
    }

    /// Returns the files that have changed since the last call.
    public List<Row> takeDownloads() {
        List<Row> files = changed.stream()
                .filter(texts::containsKey)
                .map(key -> Row.of(Kind.FILE)
                        .with("Name", key.substring(key.lastIndexOf('\\') + 1))
                        .with("Text", texts.get(key)))
                .toList();
        changed.clear();
        return files;
    }

    private void put(String key, String text) {
        Budget.length(text.length());
        Budget.length(texts.size() + 1L);
        Budget.allocate(SizeEstimator.ENTRY_BYTES);
        texts.put(Budget.track(key), Budget.track(text));
    }

    private Map<String, String> children(String key) {
        return texts.subMap(key + "\\", key + "]"); // the character after the backslash
    }

    /// Each computer has its own drives, whereas shares and CSVs are the same everywhere.
    private static String key(Call call, String path) {
        if (!isPath(path)) {
            throw unsupported(call, path);
        }
        String name = fullName(call, path);
        if (!isAvailable(call, path)) {
            throw notFound(call, path);
        }
        return key(call.state().directory().session().computer(), name);
    }

    private static String key(String computer, String name) {
        return name.matches("(?i)(\\\\|C:\\\\ClusterStorage)\\\\.*") ? name : computer + "|" + name;
    }

    private static boolean isAvailable(Call call, String path) {
        String name = fullName(call, path);
        if (name.startsWith("\\\\")) {
            return Lookup.findHost(call, name.split("\\\\", -1)[2])
                    .map(host -> Reachability.reaches(call.state(), host))
                    .orElse(true);
        }
        return CsvNames.findByPath(call.state().volumes(), name)
                .map(volume -> VhdPreconditions.isOnline(call.state(), volume.id()))
                .orElse(true);
    }

    public static ShellFailure notFound(Call call, String path) {
        return call.fails(
                ShellError.Kind.STATE,
                "PathNotFound",
                "PathNotFound",
                "Cannot find path '" + fullName(call, path) + "' because it does not exist.",
                "The console reads only files that it has written, for example with Set-Content.");
    }

    private static ShellFailure unsupported(Call call, String path) {
        return call.notSupported(
                "The path '" + path + "'",
                FileShare.find(call.state(), path)
                                .filter(share -> share.volume() == null)
                                .isPresent()
                        ? "To check a witness share, run Test-Path or Get-SmbShareAccess."
                        : "Specify a virtual hard disk, or a file or folder that this console has created.");
    }

    @Override
    public void visitValues(Consumer<@Nullable Object> visitor) {
        if (!texts.isEmpty() || !changed.isEmpty()) {
            visitor.accept(texts);
            visitor.accept(changed);
        }
    }
}
