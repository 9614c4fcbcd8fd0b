package io.lazuli.bench;

import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** One figure for each node of a cloud. A figure that could not be measured is NaN, and so is all that follows from it. */
record PerNode(List<Double> values) {

    /** @param figure gets the index of a node, counted from 0 */
    static PerNode of(int nodes, IntToDoubleFunction figure) {
        return new PerNode(IntStream.range(0, nodes).mapToDouble(figure).boxed().toList());
    }

    PerNode plus(PerNode other) {
        return of(values.size(), node -> values.get(node) + other.values.get(node));
    }

    PerNode dividedBy(double divisor) {
        return of(values.size(), node -> values.get(node) / divisor);
    }

    double max() {
        return stream().max().orElseThrow();
    }

    double mean() {
        return stream().average().orElseThrow();
    }

    private DoubleStream stream() {
        return values.stream().mapToDouble(Double::doubleValue);
    }
}
