name: Wrong diagnosis or other bug
description: The tool named a wrong cause, missed a fault, or failed.
labels: [bug]
body:
  - type: textarea
    id: what
    attributes:
      label: What happened, and what was really wrong?
      description: Include the command that you ran, and what fixed the cluster if you know.
    validations:
      required: true
  - type: textarea
    id: bundle
    attributes:
      label: Bundle and report
      description: >-
        Run `kubectl rookdoctor capture --for-issue` while the fault lasts. It writes an anonymized bundle to attach and a
        report to paste. Look through both first, as this issue is public.
  - type: input
    id: version
    attributes:
      label: Output of `kubectl rookdoctor version`
    validations:
      required: true
