import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { contentOf, type FakeCluster, fakeCluster, install, type Program } from '../../../lib/hosts/fake.js';
import { Votequorum } from '../../../lib/hosts/votequorum.js';
import { type Bench, type BenchOptions, bench } from '../../harness.js';

/** Three nodes: the one at hand is called `host`. */
export const CIB = `<cib crm_feature_set="3.19.0" validate-with="pacemaker-3.9" epoch="5" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes><node id="1" uname="host"/><node id="2" uname="beta"/><node id="3" uname="gamma"/></nodes>
    <resources/>
    <constraints/>
  </configuration>
  <status/>
</cib>
`;

export const CONF = `totem {
	version: 2
	cluster_name: web
	transport: knet
}

quorum {
	provider: corosync_votequorum
}

nodelist {
	node {
		ring0_addr: 10.0.0.1
		name: host
		nodeid: 1
	}
	node {
		ring0_addr: 10.0.0.2
		name: beta
		nodeid: 2
	}
	node {
		ring0_addr: 10.0.0.3
		name: gamma
		nodeid: 3
	}
}
`;

export interface Nodes extends Bench, FakeCluster {
  /** Path of corosync.conf on all of them. */
  readonly conf: string;
  readonly votes: Votequorum;
  /** Run a line: whether it went well, what was printed, what was done on nodes. */
  step(line: string): Promise<{ ok: boolean; said: string; log: string[] }>;
}

/** All nodes share the session's CIB. `--modify` knows only nvpairs. */
function cibadmin({ saved, session }: Bench, [name, verb, , xml = '']: readonly string[]): ReturnType<Program> {
  if (name !== 'cibadmin') return undefined;
  const start = /^<nvpair id=".*?"/.exec(xml)?.[0];
  if (verb !== '--modify' || !start) return verb === '--query' ? { stdout: saved() } : undefined;
  writeFileSync(session.env['CIB_file'] as string, saved().replace(new RegExp(`${start}.*?>`), xml));
  return {};
}

interface NodesOptions extends BenchOptions {
  readonly program?: Program;
  readonly conf?: string | undefined;
  readonly hosts?: readonly string[];
}

/** A session on made-up nodes; a clock that goes on as it waits. */
export function nodes(
  directory: string,
  { program, conf: text = CONF, hosts = ['host', 'beta', 'gamma'], ...options }: NodesOptions = {},
): Nodes {
  const votes: Votequorum = new Votequorum(
    () => hosts.map(cluster.node),
    (node) => contentOf(node, conf, directory)?.toString(),
  );
  const cluster = fakeCluster(
    [...hosts, 'arbiter'],
    (...call) => {
      const answer = votes.program(...call) ?? program?.(...call);
      // A test's own cibadmin comes first, unless it accepts everything.
      return answer && Object.keys(answer).length > 0 ? answer : (cibadmin(made, call[0]) ?? answer);
    },
    directory,
  );
  for (const name of hosts) install(cluster.node(name), 'corosync', 'pacemaker');
  const conf = join(directory, 'corosync.conf');
  if (text !== '') writeFileSync(conf, text);
  let { now = 0 } = options;
  const made: Bench = bench(directory, {
    cib: CIB,
    ...options,
    clock: () => now,
    env: { COROSYNC_MAIN_CONFIG_FILE: conf, ...options.env },
    outside: {
      runner: cluster.runner,
      sleep: async (milliseconds) => {
        now += milliseconds;
      },
      currentDc: async () => 'host',
      ...options.outside,
    },
  });
  return {
    ...made,
    ...cluster,
    conf,
    votes,
    async step(line) {
      cluster.log.length = 0;
      const ok = await made.run(line);
      return { ok, said: made.output(), log: [...cluster.log] };
    },
  };
}

const ADDRESSES = `1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever
2: eth0    inet 10.0.0.1/24 brd 10.0.0.255 scope global eth0\\       valid_lft forever
3: eth1    inet 10.1.0.1/24 scope global eth1
`;

/** A host on which everything that is run goes well. */
export const willing: Program = ([name, ...args], { name: node, files }) => {
  const addresses = node === 'beta' ? ADDRESSES.replace('10.1.0.1', '10.1.0.2') : ADDRESSES;
  if (name === 'ip') return { stdout: args.includes('route') ? 'default via 10.0.0.254 dev eth0\n' : addresses };
  if (name === 'ssh-keygen' && args[0] !== '-y') files.set(`${args.at(-1)}.pub`, Buffer.from('ssh-ed25519 KEY host\n'));
  if (name === 'ping') return { status: 1 };
  // No firewall is installed.
  if (name === 'sh' && /^(firewall-cmd|ufw)$/.test(args[2] ?? '')) return { status: 1 };
  return {};
};
