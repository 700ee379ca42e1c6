# The version of the facts that the rules in this folder are written for. rules/README.md lists the versions.
format: faultline/rules/1
factModel: 7
