package io.faultline.lab;

/// Where the files of a lab come from, which decides how its expressions are checked.
public enum LabOrigin {
    /// Tested when the program was built, so each expression is compiled only when it is first evaluated.
    SHIPPED,
    /// A folder that the server's administrator named.
    FOLDER,
    /// Written or uploaded in the browser. Its expressions must also be within the
    /// [io.faultline.lab.expression.ExpressionLimits].
    UPLOADED
}
