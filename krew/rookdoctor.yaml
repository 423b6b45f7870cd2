# What krew installs. This is the form that a release fills in: `.ci/krew-manifest` puts the version, the repository and
# the sums of the archives in, and the result goes to krew-index as plugins/rookdoctor.yaml. A sum of zeros fits no
# archive: what is here cannot be installed by mistake.
apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: rookdoctor
spec:
  version: v0.1.0
  homepage: https://github.com/OWNER/kubectl-rookdoctor
  shortDescription: Find root causes in Rook-Ceph clusters
  description: |
    When a Rook-Ceph cluster breaks, fifty things look wrong at once. This says
    which one of them is the cause, how it knows, and what to do now.

    It asks a hundred and fifty questions from the ground up: nodes, Multus,
    Kube-OVN, the operator, monitors, OSDs, CSI, images. Every symptom is folded
    below the fault that explains it. It works on live clusters and on recorded
    ones (must-gather, cluster-info dump, its own captures), also when the
    operator, the toolbox or the quorum is gone. A diagnosis only reads. Four
    commands write: `fix` and `probe --create` or `--clean` after you confirm,
    `guard` applies the fixes that you allow unattended, and `publish` stores
    its report.
  caveats: |
    To complete `kubectl rookdoctor <TAB>` where the shell completes kubectl:
      kubectl rookdoctor completion kubectl > ~/.krew/bin/kubectl_complete-rookdoctor
      chmod +x ~/.krew/bin/kubectl_complete-rookdoctor
  platforms:
    - selector:
        matchLabels:
          os: linux
          arch: amd64
      uri: https://github.com/OWNER/kubectl-rookdoctor/releases/download/v0.1.0/kubectl-rookdoctor_v0.1.0_linux_amd64.tar.gz
      sha256: "0000000000000000000000000000000000000000000000000000000000000000"
      bin: kubectl-rookdoctor
      files:
        - from: kubectl-rookdoctor
          to: .
        - from: LICENSE
          to: .
    - selector:
        matchLabels:
          os: linux
          arch: arm64
      uri: https://github.com/OWNER/kubectl-rookdoctor/releases/download/v0.1.0/kubectl-rookdoctor_v0.1.0_linux_arm64.tar.gz
      sha256: "0000000000000000000000000000000000000000000000000000000000000000"
      bin: kubectl-rookdoctor
      files:
        - from: kubectl-rookdoctor
          to: .
        - from: LICENSE
          to: .
    - selector:
        matchLabels:
          os: darwin
          arch: amd64
      uri: https://github.com/OWNER/kubectl-rookdoctor/releases/download/v0.1.0/kubectl-rookdoctor_v0.1.0_darwin_amd64.tar.gz
      sha256: "0000000000000000000000000000000000000000000000000000000000000000"
      bin: kubectl-rookdoctor
      files:
        - from: kubectl-rookdoctor
          to: .
        - from: LICENSE
          to: .
    - selector:
        matchLabels:
          os: darwin
          arch: arm64
      uri: https://github.com/OWNER/kubectl-rookdoctor/releases/download/v0.1.0/kubectl-rookdoctor_v0.1.0_darwin_arm64.tar.gz
      sha256: "0000000000000000000000000000000000000000000000000000000000000000"
      bin: kubectl-rookdoctor
      files:
        - from: kubectl-rookdoctor
          to: .
        - from: LICENSE
          to: .
    - selector:
        matchLabels:
          os: windows
          arch: amd64
      uri: https://github.com/OWNER/kubectl-rookdoctor/releases/download/v0.1.0/kubectl-rookdoctor_v0.1.0_windows_amd64.tar.gz
      sha256: "0000000000000000000000000000000000000000000000000000000000000000"
      bin: kubectl-rookdoctor.exe
      files:
        - from: kubectl-rookdoctor.exe
          to: .
        - from: LICENSE
          to: .
    - selector:
        matchLabels:
          os: windows
          arch: arm64
      uri: https://github.com/OWNER/kubectl-rookdoctor/releases/download/v0.1.0/kubectl-rookdoctor_v0.1.0_windows_arm64.tar.gz
      sha256: "0000000000000000000000000000000000000000000000000000000000000000"
      bin: kubectl-rookdoctor.exe
      files:
        - from: kubectl-rookdoctor.exe
          to: .
        - from: LICENSE
          to: .
