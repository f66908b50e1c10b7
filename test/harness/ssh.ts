/** For the hosts' SSH configuration. OpenSSH's default, a post-quantum key exchange, takes most of a connection's CPU time. */
export const QUICK_KEY_EXCHANGE = 'KexAlgorithms curve25519-sha256';
