/** The certificates by which a cluster and qnetd authenticate each other. All input and output is base64. */
import { NODE_PATHS, type NodeAccess } from './access.js';

const { qnetd: SERVER, qdevice: CLIENT } = NODE_PATHS;
const TOOL = 'corosync-qdevice-net-certutil';
const BUNDLE = `${CLIENT}/qdevice-net-node.p12`;
export const AUTHORITY: string = `${SERVER}/qnetd-cacert.crt`;
/** Several clusters may use the server's database at once. */
const LOCK = 'exec 9>>/run/corosync-qnetd-setup.lock; flock 9';

const SCRIPTS = {
  // On the server.
  serve: `${LOCK}; [ -e ${AUTHORITY} ] || corosync-qnetd-certutil -i >&2`,
  authority: `base64 ${AUTHORITY}`,
  sign: `${LOCK}; corosync-qnetd-certutil -s -c "$file" -n "$1" >&2; base64 "${SERVER}/cluster-$1.crt"`,
  // On each node.
  initialize: `rm -rf ${CLIENT}; mkdir -p -m 770 ${CLIENT}; cp "$file" ${CLIENT}/qnetd-cacert.crt; ${TOOL} -i -c "$file" >&2`,
  import: `cp "$file" ${BUNDLE}; ${TOOL} -m -c ${BUNDLE} >&2`,
  delete: `rm -rf ${CLIENT}`,
  // On the node that makes the cluster's key. `accept` prints the key with its certificate.
  request: `${TOOL} -r -n "$1" >&2; base64 ${CLIENT}/qdevice-net-node.crq`,
  accept: `${TOOL} -M -c "$file" >&2; base64 ${BUNDLE}`,
  // On a member. Prints the input of `initialize` and of `import`, separated by a comma; nothing if it has none.
  export: `[ -e ${CLIENT}/pwdfile.txt ] || exit 0
    certutil -L -d ${CLIENT} -n 'QNet CA' -a >"$file"; base64 "$file"; echo ,
    pk12util -d ${CLIENT} -o "$file" -W '' -n 'Cluster Cert' >&2; base64 "$file"`,
} as const;

const PROLOGUE = `[ -z "$METRONOME_DIR" ] || { echo "${TOOL} is not available in this lab: use 'crm lab up --netns'" >&2; exit 1; }
file=$(mktemp); trap 'rm -f "$file"' EXIT; base64 -d >"$file"`;

type Action = keyof typeof SCRIPTS;
/** The actions that pcsd offers to other hosts. */
export type RemoteAction = Exclude<Action, 'serve' | 'request' | 'accept' | 'export'>;

export const handleCertificate = async (node: NodeAccess, action: Action, input = '', cluster = ''): Promise<string> =>
  (await node.script(`${PROLOGUE}\n${SCRIPTS[action]}`, [`${action}-certificate`, cluster], input)).replace(/\s/g, '');
