package io.faultline.console.values;

import io.faultline.console.budget.Budget;
import io.faultline.console.budget.SizeEstimator;
import io.faultline.console.cmdlet.ScriptBlock;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Compare;
import io.faultline.console.rows.Objects;
import io.faultline.console.syntax.Span;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Methods of arrays, of lists that grow, and of hashtables.
final class Lists {
    private Lists() {}

    static @Nullable Object method(Collection<?> many, String name, List<@Nullable Object> given, Span at) {
        if (given.size() > 1 && List.of("contains", "indexof", "add", "remove").contains(name)) {
            throw Overloads.unsupported(name, given, at);
        }
        Object first = given.isEmpty() ? null : given.getFirst();
        return switch (name) {
            case "contains" ->
                place(
                                many instanceof List<?> all ? all : Objects.list(many),
                                many instanceof Growing list ? list.convert(first) : first)
                        >= 0;
            case "indexof" -> {
                List<?> all = Objects.list(many);
                int identical = identical(all, first);
                yield (long) (identical >= 0 ? identical : place(all, first));
            }
            case "getenumerator", "toarray" -> new ArrayList<>(many);
            case "clone" -> many instanceof Growing list ? list.copy() : new ArrayList<>(many);
            case "getlength", "getupperbound" -> many.size() - (name.equals("getlength") ? 0L : 1L);
            default -> {
                if (many instanceof Growing list) {
                    yield change(list, name, given, at);
                }
                if (many instanceof NamedList list && list.owner != null && name.equals("remove")) {
                    list.owner.names().remove(list.owner.spelled(Cells.text(first)));
                    yield null;
                }
                if (many instanceof NamedList) {
                    throw Overloads.unsupported(name, given, at);
                }
                if (name.equals("add") || name.startsWith("remove") || name.equals("insert")) {
                    throw Faults.operator("NotSupportedException", "Collection was of a fixed size.");
                }
                yield Objects.whole(many.stream()
                        .map(one -> Budget.<@Nullable Object>recursive(
                                () -> Members.method(one, name, given, at))) // `$names.ToUpper()`
                        .toList());
            }
        };
    }

    /// Lists, hashtables and objects are compared by identity, as in .NET; comparing their contents might never end.
    private static int identical(List<?> all, @Nullable Object wanted) {
        Budget.work(all.size() / 4);
        return IntStream.range(0, all.size())
                .filter(i -> all.get(i) == wanted || isEqualScalar(all.get(i), wanted))
                .findFirst()
                .orElse(-1);
    }

    private static boolean isEqualScalar(@Nullable Object left, @Nullable Object right) {
        return left instanceof String && right instanceof String
                ? same(left, right)
                : left instanceof Number && left.equals(right);
    }

    private static int place(List<?> all, @Nullable Object one) {
        for (int i = 0; i < all.size(); i++) {
            if (same(all.get(i), one)) {
                return i;
            }
        }
        return -1;
    }

    /// Case counts in .NET.
    static boolean same(@Nullable Object left, @Nullable Object right) {
        return (left instanceof Number) == (right instanceof Number) && Compare.test(left, "eq", right, true);
    }

    private static @Nullable Object change(Growing list, String name, List<@Nullable Object> given, Span at) {
        Object first = given.isEmpty() ? null : given.getFirst();
        if (!list.hasMethod(name)) {
            throw Faults.operator("MethodNotFound", "This collection does not contain a method named '" + name + "'.");
        }
        Budget.work(name.startsWith("add") ? 1 : list.size() / 16);
        switch (name) {
            case "add" -> {
                boolean added = append(list, first);
                return list.kind().equals("hashset")
                        ? (Object) added
                        : list.kind().equals("arraylist") ? (Object) (list.size() - 1L) : null;
            }
            case "enqueue", "push" -> append(list, first);
            case "dequeue", "pop", "peek" -> {
                if (list.isEmpty()) {
                    throw Faults.operator("InvalidOperationException", "The collection is empty.");
                }
                return name.equals("peek") ? list.getFirst() : list.removeFirst();
            }
            case "addrange" -> Objects.list(first).forEach(one -> append(list, one));
            case "insert" -> {
                if (given.size() != 2) {
                    throw Overloads.invalid(name, given);
                }
                grow(list, 1);
                list.add(index(list.size(), first), list.convert(given.getLast()));
            }
            case "getrange", "removerange" -> {
                int from = index(list.size(), first);
                List<@Nullable Object> range = list.subList(from, from + index(list.size() - from, given.getLast()));
                if (name.equals("getrange")) {
                    return new Growing(range, !list.kind().equals("arraylist"));
                }
                range.clear();
            }
            case "removeat" -> list.remove(index(list.size() - 1, first));
            case "remove" -> {
                int found = place(list, list.convert(first));
                if (found >= 0) {
                    list.remove(found);
                }
                return list.kind().equals("arraylist") ? null : (Object) (found >= 0);
            }
            case "clear" -> {
                list.clear();
                list.trimToSize();
            }
            case "find", "findall", "exists", "removeall" -> {
                if (!(first instanceof ScriptBlock condition) || !list.kind().equals("list")) {
                    throw Overloads.unsupported(name, given, at);
                }
                return search(list, name, condition);
            }
            case "reverse" -> Collections.reverse(list);
            case "sort" -> {
                List<@Nullable Object> sorted = Objects.list(list); // a sort that is stopped halfway loses elements
                sorted.sort(Compare.ORDER);
                Collections.copy(list, sorted);
            }
            default -> throw Faults.notModelled("The method '" + name + "'", at);
        }
        return null;
    }

    private static @Nullable Object search(Growing list, String name, ScriptBlock condition) {
        List<@Nullable Object> found = new ArrayList<>();
        List<@Nullable Object> others = new ArrayList<>();
        for (Object one : Objects.list(list)) {
            boolean matches =
                    Budget.scoped(() -> Objects.isTrue(Objects.whole(condition.call(Collections.singletonList(one)))));
            if (matches && !name.endsWith("all")) {
                return name.equals("find") ? one : (Object) true;
            }
            (matches ? found : others).add(one);
        }
        if (name.equals("removeall")) {
            list.clear();
            list.addAll(others);
            return (long) found.size();
        }
        return name.equals("findall")
                ? new Growing(found, true)
                : name.equals("find") ? list.convert(null) : (Object) false;
    }

    /// Adds an element where its kind of collection does, and returns false if a set has it already.
    static boolean append(Growing list, @Nullable Object element) {
        Object converted = list.convert(element);
        if (list.kind().equals("hashset") && place(list, converted) >= 0) {
            return false;
        }
        grow(list, 1);
        boolean stack = list.kind().equals("stack");
        Budget.work(stack ? list.size() / 16 : 0);
        list.add(stack ? 0 : list.size(), converted);
        return true;
    }

    private static void grow(Growing list, int elements) {
        Budget.length((long) list.size() + elements);
        Budget.allocate((long) elements * 2 * SizeEstimator.SCALAR_BYTES);
    }

    private static int index(int most, @Nullable Object at) {
        double place = Numeric.number(at);
        if (place < 0 || place > most) {
            throw Faults.operator(
                    "ArgumentOutOfRangeException",
                    "Index was out of range. Must be non-negative and less than the size of the collection.");
        }
        return (int) place;
    }

    static @Nullable Object method(Map<?, ?> map, String name, List<@Nullable Object> given, Span at) {
        Object first = given.isEmpty() ? null : given.getFirst();
        switch (name) {
            case "contains", "containskey" -> {
                return Members.key(map, first).isPresent();
            }
            case "containsvalue" -> {
                return map.values().stream().anyMatch(one -> same(one, first));
            }
            case "getenumerator" -> {
                return ScriptTable.view(map, Objects.entries(map));
            }
            case "item", "get_item" -> {
                return Members.index(map, first);
            }
            case "clone" -> {
                return map instanceof OrderedTable ? new OrderedTable(map) : new ScriptTable(map);
            }
            case "clear" -> map.clear();
            case "set_item" -> Members.put(map, first, given.getLast());
            case "trygetvalue" -> {
                if (!(map instanceof GenericDictionary && given.getLast() instanceof NetObjects.Ref result)) {
                    throw Overloads.unsupported(name, given, at);
                }
                Optional<Object> key = Members.key(map, first);
                result.writer().accept(key.map(map::get).orElse(null));
                return key.isPresent();
            }
            case "insert" -> {
                if (!(map instanceof OrderedTable table) || given.size() != 3) {
                    throw Overloads.invalid(name, given);
                }
                int position = index(table.size(), first);
                List<Object> later = table.keySet().stream().skip(position).toList();
                Budget.work(table.size());
                method(table, "add", given.subList(1, 3), at);
                later.forEach(key -> table.putLast(key, table.get(key)));
            }
            case "remove" -> {
                Optional<Object> key = Members.key(map, first);
                key.ifPresent(map::remove);
                return map instanceof GenericDictionary ? (Object) key.isPresent() : null;
            }
            case "add" -> {
                if (given.size() != 2) {
                    throw Overloads.invalid(name, given);
                }
                if (Members.key(map, first).isPresent()) {
                    throw Faults.operator(
                            "ArgumentException",
                            "Item has already been added. Key in dictionary: '" + Cells.text(first) + "'");
                }
                Members.put(map, first, given.getLast());
            }
            default -> throw Faults.notModelled("The method '" + name + "'", at);
        }
        return null;
    }
}
