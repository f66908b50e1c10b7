import { FORMAT, type Source } from './source.js';

const parameter = (name: string, rest: Source = {}): Source => ({ name, ...rest });
const required = (name: string, rest: Source = {}): Source => ({ name, required: true, ...rest });

const operations = (start: string, stop: string, interval: string, timeout: string): string =>
  `op start timeout=${start}\nop stop timeout=${stop}\nop monitor interval=${interval} timeout=${timeout}`;

/** A service's virtual IP address, named after the service. */
const ADDRESS: Source = {
  script: 'virtual-ip',
  parameters: [parameter('id', { value: '{{id}}-ip' })],
};

const FILES: Source = {
  script: 'filesystem',
  required: false,
};

/** A group with its members in start order, without the omitted optional ones. */
const grouped = (...members: string[]): Source => ({
  cib: `group {{id}}-group\n${members.map((member) => `  {{${member}}}`).join('\n')}`,
});

const VIRTUAL_IP: Source = {
  version: FORMAT,
  category: 'Basic',
  shortdesc: 'Virtual IP address',
  longdesc: 'A floating IP address that fails over between nodes.',
  include: [
    {
      agent: 'ocf:heartbeat:IPaddr2',
      name: 'virtual-ip',
      parameters: [
        required('id', { type: 'resource' }),
        required('ip', { type: 'ip_address' }),
        parameter('cidr_netmask', { type: 'integer' }),
        parameter('nic', { type: 'string' }),
      ],
      ops: operations('20s', '20s', '10s', '20s'),
    },
  ],
  actions: [{ include: 'virtual-ip' }],
};

const FILESYSTEM: Source = {
  version: FORMAT,
  category: 'File system',
  shortdesc: 'File system on shared storage',
  longdesc: 'Mounts a file system on one node at a time. The storage has to be reachable from all of them.',
  include: [
    {
      agent: 'ocf:heartbeat:Filesystem',
      name: 'filesystem',
      parameters: [
        required('id', { type: 'resource' }),
        required('device', { type: 'string' }),
        required('directory', { type: 'string' }),
        required('fstype', { type: 'string' }),
        parameter('options', { type: 'string' }),
      ],
      ops: operations('60s', '60s', '20s', '40s'),
    },
  ],
  actions: [{ include: 'filesystem' }],
};

const MAILTO: Source = {
  version: FORMAT,
  category: 'Basic',
  shortdesc: 'Email notification on failover',
  longdesc: 'Sends an email when it starts or stops on a node. Add it to the group that you want to watch.',
  include: [
    {
      agent: 'ocf:heartbeat:MailTo',
      name: 'mailto',
      parameters: [
        required('id', { type: 'resource' }),
        required('email', { type: 'email' }),
        parameter('subject', { type: 'string' }),
      ],
      ops: operations('10s', '10s', '10s', '10s'),
    },
  ],
  actions: [{ include: 'mailto' }],
};

/** A web server that starts after its file system and address. */
const webServer = (name: string, shortdesc: string, agent: string, packageName: string): Source => ({
  version: FORMAT,
  category: 'Server',
  shortdesc,
  longdesc:
    'A group of a virtual IP address, the server and an optional file system for its data. The server ' +
    'configuration must be identical on all nodes, and the service must be disabled at boot.',
  parameters: [
    parameter('install', {
      type: 'boolean',
      value: false,
      shortdesc: 'Install the server and disable it at boot',
    }),
  ],
  include: [
    {
      agent,
      name,
      parameters: [parameter('configfile', { type: 'string' })],
      ops: operations('40s', '60s', '10s', '20s'),
    },
    ADDRESS,
    FILES,
  ],
  actions: [
    { install: [packageName], when: 'install', shortdesc: 'Install the web server' },
    { service: [{ [packageName]: 'disable' }], when: 'install', shortdesc: 'Disable the server at boot' },
    { include: 'filesystem' },
    { include: 'virtual-ip' },
    { include: name },
    grouped('filesystem:id', 'virtual-ip:id', 'id'),
  ],
});

const EXPORTFS: Source = {
  version: FORMAT,
  category: 'NFS',
  shortdesc: 'Directory exported by NFS',
  longdesc: 'Exports a directory to clients. An NFS server must already be running.',
  include: [
    {
      agent: 'ocf:heartbeat:exportfs',
      name: 'exportfs',
      parameters: [
        required('id', { type: 'resource' }),
        required('fsid', { type: 'string' }),
        required('directory', { type: 'string' }),
        required('options', { type: 'string' }),
        parameter('clientspec', { type: 'string', value: '*' }),
      ],
      ops: operations('40s', '120s', '30s', '20s'),
    },
  ],
  actions: [{ include: 'exportfs' }],
};

const NFSSERVER: Source = {
  version: FORMAT,
  category: 'NFS',
  shortdesc: 'Highly available NFS server',
  longdesc:
    'A group of a file system, the NFS server with its state on it, an exported directory and a virtual IP address.',
  include: [
    {
      agent: 'ocf:heartbeat:nfsserver',
      name: 'nfsserver',
      parameters: [required('id', { type: 'resource' }), required('nfs_shared_infodir', { type: 'string' })],
      ops: operations('40s', '20s', '10s', '20s'),
    },
    { ...FILES, required: true },
    { script: 'exportfs', parameters: [parameter('id', { value: '{{id}}-export' })] },
    ADDRESS,
  ],
  actions: [
    { include: 'filesystem' },
    { include: 'nfsserver' },
    { include: 'exportfs' },
    { include: 'virtual-ip' },
    grouped('filesystem:id', 'id', 'exportfs:id', 'virtual-ip:id'),
  ],
};

const DATABASE: Source = {
  version: FORMAT,
  category: 'Database',
  shortdesc: 'MariaDB or MySQL',
  longdesc: 'A group of a file system with the data, the database, and a virtual IP address.',
  include: [
    {
      agent: 'ocf:heartbeat:mysql',
      name: 'database',
      parameters: [
        required('id', { type: 'resource' }),
        parameter('datadir', { type: 'string' }),
        parameter('config', { type: 'string' }),
      ],
      ops: operations('120s', '120s', '20s', '30s'),
    },
    FILES,
    { ...ADDRESS, required: false },
  ],
  actions: [
    { include: 'filesystem' },
    { include: 'virtual-ip' },
    { include: 'database' },
    grouped('filesystem:id', 'virtual-ip:id', 'id'),
  ],
};

const HEALTH: Source = {
  version: FORMAT,
  category: 'Basic',
  shortdesc: 'Check the health of the cluster',
  longdesc: 'Runs `crm cluster health`, which changes nothing.',
  actions: [{ crm: 'cluster health', shortdesc: 'Check the nodes and the configuration' }],
};

/** The built-in scripts by name. Installed scripts override them. */
export const WIZARDS: ReadonlyMap<string, Source> = new Map([
  ['virtual-ip', VIRTUAL_IP],
  ['filesystem', FILESYSTEM],
  ['mailto', MAILTO],
  ['apache', webServer('apache', 'Apache web server', 'ocf:heartbeat:apache', 'apache2')],
  ['nginx', webServer('nginx', 'Nginx web server', 'ocf:heartbeat:nginx', 'nginx')],
  ['exportfs', EXPORTFS],
  ['nfsserver', NFSSERVER],
  ['database', DATABASE],
  ['health', HEALTH],
]);
