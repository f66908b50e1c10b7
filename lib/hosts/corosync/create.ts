import { parseDocument, type Section } from '../../corosync/document.js';
import { encryptionOf, totemIn } from '../../corosync/encryption.js';
import { defaultPort } from './port.js';

/** The parameters of a new corosync.conf. */
export interface NewCluster {
  readonly name: string;
  readonly transport: 'knet' | 'udpu' | 'udp';
  /** The first node's addresses, one for each link. */
  readonly addresses: readonly string[];
  readonly node: string;
  readonly ipv6: boolean;
  /** Groups for `udp`, one for each link. */
  readonly multicast?: readonly string[];
}

/** The deprecation warning for the configured transport; undefined for encrypted knet. */
export function transportWarning(root: Section): string | undefined {
  const totem = totemIn(root);
  if (encryptionOf(totem).hasCipher) return undefined;
  const transport = totem('transport') ?? 'knet';
  const problem =
    transport === 'knet'
      ? 'Unencrypted knet is deprecated'
      : `Transport ${transport} is deprecated, and supports neither encryption nor authentication`;
  return `${problem}. Future releases of Corosync omit it by default: use knet with encryption`;
}

/**
 * A configuration for a cluster of one node. Only knet has encryption, and more than one link.
 *
 * It omits `logging.timestamp`. The default is `hires` where libqb supports that; elsewhere, Corosync would reject it.
 */
export function newConfiguration({ name, transport, addresses, node, ipv6, multicast }: NewCluster): Section {
  const interfaces = addresses.map((address, link) =>
    [
      '	interface {',
      transport === 'knet' ? `		linknumber: ${link}` : `		ringnumber: ${link}`,
      ...(transport === 'udp'
        ? [`		bindnetaddr: ${address}`, `		mcastaddr: ${multicast?.[link]}`, '		ttl: 1']
        : []),
      `		mcastport: ${defaultPort(link, transport)}`,
      '	}',
    ].join('\n'),
  );
  const rings = addresses.map((address, link) => `		ring${link}_addr: ${address}`);
  return parseDocument(`# See corosync.conf(5).
totem {
	version: 2
	cluster_name: ${name}
	transport: ${transport}
${transport === 'knet' ? '	crypto_cipher: aes256\n	crypto_hash: sha256' : '	crypto_cipher: none\n	crypto_hash: none'}
	token: 5000
	token_retransmits_before_loss_const: 10
${ipv6 ? '	ip_version: ipv6\n' : ''}${interfaces.join('\n')}
}

quorum {
	provider: corosync_votequorum
	expected_votes: 1
	two_node: 0
}

nodelist {
	node {
${rings.join('\n')}
		name: ${node}
		nodeid: 1
	}
}

logging {
	to_logfile: yes
	logfile: /var/log/cluster/corosync.log
	to_syslog: yes
	debug: off
}
`);
}
