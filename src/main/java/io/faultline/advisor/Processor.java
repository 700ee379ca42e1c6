package io.faultline.advisor;

import io.faultline.fabric.Cpu;
import io.faultline.fabric.CpuVendor;
import io.faultline.processor.CpuCompatibility;
import io.faultline.source.YamlNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A kind of processor among the hosts. `generation` is a name that [CpuCompatibility] knows, or empty where only the
/// maker was told.
public record Processor(CpuVendor maker, String generation) {

    /// With its place among those of its maker, if the generation was told.
    public Optional<Cpu> known() {
        return CpuCompatibility.cpu(generation, 0);
    }

    public String words() {
        return generation.isEmpty() ? maker.toString() : maker + " " + generation;
    }

    /// The processor generations that are no longer sold in new servers, as `limits.yaml` lists them.
    ///
    /// @param generations sorted by name, so that equal lists give equal limits
    public record Discontinued(List<String> generations) {

        static Discontinued read(YamlNode node) {
            List<String> known = Stream.of(CpuVendor.values())
                    .flatMap(vendor -> CpuCompatibility.generations(vendor).stream())
                    .toList();
            List<YamlNode> entries = node.list();
            entries.stream()
                    .filter(entry -> entry.isText() && !known.contains(entry.text()))
                    .forEach(entry -> entry.reportUnknown("The processor generation", known));
            return new Discontinued(
                    entries.stream().map(YamlNode::text).distinct().sorted().toList());
        }

        public boolean contains(Processor processor) {
            return generations.contains(processor.generation());
        }

        /// Returns the newest generation of the same vendor that is sold; empty unless the processor is discontinued.
        public Optional<Processor> successorOf(Processor processor) {
            return CpuCompatibility.generations(processor.maker()).reversed().stream()
                    .map(generation -> new Processor(processor.maker(), generation))
                    .filter(other -> contains(processor) && !contains(other))
                    .findFirst();
        }
    }
}
