package io.faultline.cli.audit;

import io.faultline.planning.result.compliance.ComplianceRow;
import io.faultline.planning.result.compliance.ComplianceState;
import io.faultline.planning.result.compliance.ComplianceTable;
import java.io.StringWriter;
import java.util.List;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/// Writes an audit as JUnit XML, with a suite for each cluster and a case for each limit.
final class JunitReport {

    private final XMLStreamWriter xml;
    private final boolean unknownFails;

    private JunitReport(XMLStreamWriter xml, boolean unknownFails) {
        this.xml = xml;
        this.unknownFails = unknownFails;
    }

    /// Returns the document, which declares UTF-8.
    ///
    /// @param unknownFails whether an unknown result is a failure; otherwise it is skipped
    static String write(ComplianceTable table, boolean unknownFails) {
        var text = new StringWriter();
        try {
            new JunitReport(XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text), unknownFails)
                    .suites(table);
        } catch (XMLStreamException failure) {
            throw new IllegalStateException(failure);
        }
        return text + "\n";
    }

    private void suites(ComplianceTable table) throws XMLStreamException {
        xml.writeStartDocument("UTF-8", "1.0");
        start(
                "testsuites",
                "faultline audit",
                table.columns().stream()
                        .flatMap(column -> column.compliance().rows().stream())
                        .toList());
        for (ComplianceTable.Column column : table.columns()) {
            start("testsuite", column.name(), column.compliance().rows());
            for (ComplianceRow row : column.compliance().rows()) {
                testCase(column.name(), row);
            }
            xml.writeEndElement();
        }
        xml.writeEndDocument();
        xml.close();
    }

    private void start(String element, String name, List<ComplianceRow> rows) throws XMLStreamException {
        xml.writeCharacters("\n");
        xml.writeStartElement(element);
        attribute("name", name);
        attribute("tests", rows.size());
        attribute("failures", rows.stream().filter(this::fails).count());
        attribute("skipped", rows.stream().filter(this::isSkipped).count());
    }

    private void testCase(String cluster, ComplianceRow row) throws XMLStreamException {
        xml.writeCharacters("\n");
        xml.writeStartElement("testcase");
        attribute("classname", cluster);
        attribute("name", row.title());
        if (row.state() != ComplianceState.COMPLIES) {
            xml.writeEmptyElement(fails(row) ? "failure" : "skipped");
            attribute("message", (row.result() + ". Required: " + row.required() + ". " + row.detail()).strip());
        }
        xml.writeEndElement();
    }

    private boolean fails(ComplianceRow row) {
        return row.state() == ComplianceState.VIOLATES || (unknownFails && row.state() == ComplianceState.UNKNOWN);
    }

    private boolean isSkipped(ComplianceRow row) {
        return row.state() != ComplianceState.COMPLIES && !fails(row);
    }

    /// XML cannot contain control characters, even as escapes.
    private void attribute(String name, Object value) throws XMLStreamException {
        xml.writeAttribute(name, value.toString().replaceAll("[\\p{Cc}\\p{Cs}\\x{FFFE}\\x{FFFF}]", " "));
    }
}
