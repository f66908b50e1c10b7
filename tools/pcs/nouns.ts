import type { NounIndex } from './cli/command.js';

/** What follows `pcs`. Each loads only its own modules. */
export const NOUNS: NounIndex = {
  acl: {
    summary: 'Who may read and write the configuration.',
    load: async () => (await import('./acl/commands.js')).ACL,
  },
  alert: {
    summary: 'Programs that are told what happens.',
    placeholder: '<command>',
    load: async () => (await import('./alert/commands.js')).ALERT,
  },
  booth: {
    summary: 'Tickets that sites hand to each other.',
    placeholder: '<command>',
    load: async () => (await import('./booth/commands.js')).BOOTH,
  },
  cib: {
    summary: 'Elements of the configuration.',
    placeholder: '<command>',
    load: async () => (await import('./cib/commands.js')).CIB,
  },
  client: {
    summary: 'How users other than root reach pcsd.',
    placeholder: '<command>',
    load: async () => (await import('./hosts/commands.js')).CLIENT,
  },
  cluster: {
    summary: 'Nodes, and how they speak to each other.',
    load: async () => (await import('./cluster/commands.js')).CLUSTER,
  },
  config: {
    summary: 'All that is configured.',
    load: async () => (await import('./config/commands.js')).CONFIG,
  },
  constraint: {
    summary: 'Where resources run, together or apart, and in which order they start.',
    placeholder: '[constraints]...',
    load: async () => (await import('./constraint/commands.js')).CONSTRAINT,
  },
  dr: {
    summary: 'Two clusters, of which one takes over for the other.',
    placeholder: '<command>',
    load: async () => (await import('./dr/commands.js')).DR,
  },
  host: {
    summary: 'Hosts that this one may manage.',
    load: async () => (await import('./hosts/commands.js')).HOST,
  },
  node: {
    summary: 'Nodes of the cluster, and what is known of them.',
    placeholder: '<command>',
    load: async () => (await import('./node/commands.js')).NODE,
  },
  pcsd: {
    summary: 'The daemon through which hosts manage each other.',
    load: async () => (await import('./hosts/commands.js')).PCSD,
  },
  property: {
    summary: 'Properties of the whole cluster.',
    load: async () => (await import('./property/commands.js')).PROPERTY,
  },
  qdevice: {
    summary: 'A quorum device on this host, for clusters elsewhere.',
    placeholder: '<command>',
    load: async () => (await import('./qdevice/commands.js')).QDEVICE,
  },
  quorum: {
    summary: 'How many nodes have to agree.',
    placeholder: '<command>',
    load: async () => (await import('./quorum/commands.js')).QUORUM,
  },
  resource: {
    summary: 'What the cluster runs.',
    load: async () => (await import('./resource/commands.js')).RESOURCE,
  },
  status: {
    summary: 'How the cluster is.',
    load: async () => (await import('./status/commands.js')).STATUS,
  },
  stonith: {
    summary: 'How nodes are fenced.',
    load: async () => (await import('./stonith/commands.js')).STONITH,
  },
  tag: {
    summary: 'Names for several resources at once.',
    placeholder: '<command>',
    load: async () => (await import('./tag/commands.js')).TAG,
  },
};
