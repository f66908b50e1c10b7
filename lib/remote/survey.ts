/** What a client needs to know of a host before it can parse a command. One request gets it. */
import { constants } from 'node:fs';
import { CibError } from '../../cib/result/error.js';
import { agentDirectories, UNIT_DIRECTORIES } from '../agents/list.js';
import { secretsDirectory } from '../agents/secret-values.js';
import { compatibilityFile } from '../clients/cib/compatibility.js';
import { NODE_PATHS } from '../clients/node/access.js';
import { PACEMAKER_DIRECTORIES, SOCKET_LIST } from '../clients/pacemaker/commands.js';
import { configurationFile } from '../corosync/listed.js';
import { socketPaths } from '../ipc/location.js';
import type { Environment } from '../os/environment.js';
import { filesScript, HostFiles } from './files.js';
import type { ShellReply } from './shell.js';

/** They locate a node's files, or describe its user. Their values on the workstation mean nothing for a host. */
export const NODE_VARIABLES = [
  'COROSYNC_MAIN_CONFIG_FILE',
  'METRONOME_DIR',
  'METRONOME_ENGINE',
  'METRONOME_FENCE_AGENTS',
  'METRONOME_LAB',
  'METRONOME_NODE',
  'METRONOME_STONITH_PLUGINS',
  'OCF_ROOT',
  'PCMK_secrets_dir',
  'SUDO_USER',
];

export const USER_KEY = `"\${XDG_CONFIG_HOME:-$HOME/.config}"/crm/plan-key`;

export interface Survey {
  readonly files: HostFiles;
  /** `NODE_VARIABLES`, PATH, HOME and LC_ALL. */
  readonly env: Environment;
  readonly hostName: string;
  readonly machineId: string;
  readonly user: string;
  readonly isRoot: boolean;
  readonly groups: readonly string[];
  /** The value of TZ, if the login has one, and the file of its time zone. */
  readonly zone: { readonly name: string; readonly file: Buffer };
  /** As a key of HMAC, the digest of the cluster's key equals that key. */
  readonly clusterKeyDigest: Buffer | undefined;
  readonly userKey: string | undefined;
  readonly runsMetronome: boolean;
  /** The host's clock, in milliseconds. */
  readonly time: number;
}

const FACTS = {
  env: `printf '%s\\n' ${[...NODE_VARIABLES, 'PATH', 'HOME', 'LC_ALL'].map((name) => `"${name}=$${name}"`).join(' ')}`,
  sockets: `grep -E 'cib_rw|lrmd' ${SOCKET_LIST}`,
  hostName: 'uname -n',
  machineId: 'cat /etc/machine-id',
  id: 'id -u; id -un; id -Gn',
  zone: `printf '%s\\n' "$TZ"; (cd /usr/share/zoneinfo; zone=\${TZ:-/etc/localtime}; base64 -w 0 "\${zone#:}")`,
  // HMAC hashes only a key that is longer than a block.
  clusterKey: `find ${NODE_PATHS.corosyncKey} -size +64c -readable -exec sha256sum {} +`,
  userKey: `cat ${USER_KEY}`,
  time: 'date +%s%3N',
};

function scriptFor(env: Environment): string {
  const isGenerated = (directory: string): boolean => directory.includes('/generator');
  const { flat, nested } = agentDirectories(env);
  const files = filesScript({
    listed: [
      [0, socketPaths('cib', env)],
      [1, [...new Set([...flat, ...PACEMAKER_DIRECTORIES, ...UNIT_DIRECTORIES.filter((each) => !isGenerated(each))])]],
      [2, [...nested, ...UNIT_DIRECTORIES.filter(isGenerated)]],
    ],
    read: [configurationFile(env), compatibilityFile(env), secretsDirectory(env)],
    name: '*',
  });
  return [files, ...Object.values(FACTS).map((script) => `${script}; printf '\\0'`)].join('\n');
}

function parse(reply: ShellReply): Survey {
  const files = new HostFiles();
  const sections = files.add(reply);
  const fact = (name: keyof typeof FACTS): string => sections[Object.keys(FACTS).indexOf(name)]?.trimEnd() ?? '';
  if (!/^\d+$/.test(fact('time'))) throw new CibError('ENOTSUP', "the host lacks GNU's coreutils or find");
  const variables = [...fact('env').matchAll(/^(\w+)=(.+)$/gm)].map(([, name = '', value]) => [name, value] as const);
  const env = Object.fromEntries(variables);
  const [uid, user = '', groups = ''] = fact('id').split('\n');
  const [zoneName = '', zoneFile = ''] = fact('zone').split('\n');
  files.setContent(SOCKET_LIST, Buffer.from(fact('sockets')));
  return {
    files,
    env,
    hostName: fact('hostName'),
    machineId: fact('machineId'),
    user,
    isRoot: uid === '0',
    groups: groups.split(' '),
    zone: { name: zoneName, file: Buffer.from(zoneFile, 'base64') },
    clusterKeyDigest: fact('clusterKey') ? Buffer.from(fact('clusterKey').slice(0, 64), 'hex') : undefined,
    userKey: fact('userKey') || undefined,
    runsMetronome: socketPaths('cib', env).some((path) => maySocketExist(files, path)),
    time: Number(fact('time')),
  };
}

/** If the user may not look, the relay reports that as crm does on the node. */
function maySocketExist(files: HostFiles, path: string): boolean {
  try {
    return ((files.stat(path)?.mode ?? 0) & constants.S_IFMT) === constants.S_IFSOCK;
  } catch {
    return true;
  }
}

/** @param expected the host's variables, as far as they are known. If they locate other files, it asks again. */
export async function survey(
  request: (script: string) => Promise<ShellReply>,
  expected: Environment = {},
): Promise<Survey> {
  const script = scriptFor(expected);
  const found = parse(await request(script));
  const exact = scriptFor(found.env);
  return exact === script ? found : parse(await request(exact));
}
