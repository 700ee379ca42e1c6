package io.faultline.launcher;

import java.io.IOException;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.reflect.AccessFlag;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The part of a class file that the compilation of other source files depends on.
///
/// @param sourceFile the name of its source file, without a folder
/// @param text       equal for two versions that differ only in method bodies; empty for a local or anonymous class
record ClassSignature(String sourceFile, String text) {

    static ClassSignature read(Path classFile) throws IOException {
        ClassModel type = ClassFile.of().parse(classFile);
        String sourceFile = type.findAttribute(Attributes.sourceFile())
                .map(attribute -> attribute.sourceFile().stringValue())
                .orElse("");
        return new ClassSignature(
                sourceFile, type.findAttribute(Attributes.enclosingMethod()).isPresent() ? "" : describe(type));
    }

    private static String describe(ClassModel type) {
        var parts = new ArrayList<Object>(
                List.of(type.thisClass().asInternalName(), type.flags().flagsMask()));
        Stream.concat(type.superclass().stream(), type.interfaces().stream())
                .forEach(parent -> parts.add(parent.asInternalName()));
        type.findAttribute(Attributes.permittedSubclasses())
                .ifPresent(all -> all.permittedSubclasses().forEach(child -> parts.add(child.asInternalName())));
        type.findAttribute(Attributes.innerClasses()).stream()
                .flatMap(nested -> nested.classes().stream())
                .filter(nested -> nested.innerClass().equals(type.thisClass()))
                .forEach(self -> parts.add(self.flagsMask()));
        addAttributes(type, parts);
        type.findAttribute(Attributes.record())
                .ifPresent(record -> record.components().forEach(component -> parts.add(component.name())));
        for (var field : type.fields()) {
            if (!field.flags().has(AccessFlag.PRIVATE)) {
                parts.add(field.flags().flagsMask() + " " + field.fieldName() + " " + field.fieldType());
                addAttributes(field, parts);
            }
        }
        for (var method : type.methods()) {
            if (!method.flags().has(AccessFlag.PRIVATE)) {
                parts.add(method.flags().flagsMask() + " " + method.methodName() + method.methodType());
                addAttributes(method, parts);
            }
        }
        return parts.toString();
    }

    private static void addAttributes(AttributedElement element, List<Object> parts) {
        element.findAttribute(Attributes.signature()).ifPresent(generic -> parts.add(generic.signature()));
        element.findAttribute(Attributes.constantValue())
                .ifPresent(value -> parts.add(value.constant().constantValue()));
        element.findAttribute(Attributes.annotationDefault()).ifPresent(value -> parts.add(value.defaultValue()));
        element.findAttribute(Attributes.runtimeVisibleAnnotations()).ifPresent(all -> parts.add(all.annotations()));
        element.findAttribute(Attributes.exceptions())
                .ifPresent(thrown -> thrown.exceptions().forEach(type -> parts.add(type.asInternalName())));
    }
}
