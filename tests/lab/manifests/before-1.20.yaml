# Rook before 1.20 has no setting for ciphers.
spec: {security: null}
