import type { NounIndex } from './cli/command.js';

/** The top-level commands. Each loads its modules lazily. */
export const NOUNS: NounIndex = {
  acl: {
    summary: 'Manage access control lists (ACLs).',
    actsLive: false,
    load: async () => (await import('./acl/commands.js')).ACL,
  },
  alert: {
    summary: 'Manage alerts and their recipients.',
    actsLive: false,
    placeholder: '<command>',
    load: async () => (await import('./alert/commands.js')).ALERT,
  },
  booth: {
    summary: 'Manage booth, the geo cluster ticket manager.',
    actsLive: true,
    placeholder: '<command>',
    load: async () => (await import('./booth/commands.js')).BOOTH,
  },
  cib: {
    summary: 'Manage CIB elements.',
    actsLive: false,
    placeholder: '<command>',
    load: async () => (await import('./cib/commands.js')).CIB,
  },
  client: {
    summary: 'Authenticate non-root users to the local pcsd.',
    actsLive: false,
    placeholder: '<command>',
    load: async () => (await import('./pcsd/commands.js')).CLIENT,
  },
  cluster: {
    summary: 'Set up, start and stop the cluster and its nodes.',
    actsLive: true,
    load: async () => (await import('./cluster/commands.js')).CLUSTER,
  },
  config: {
    summary: 'Show, back up and restore the configuration.',
    actsLive: false,
    load: async () => (await import('./config/commands.js')).CONFIG,
  },
  constraint: {
    summary: 'Manage location, colocation, order and ticket constraints.',
    actsLive: false,
    placeholder: '[constraints]...',
    load: async () => (await import('./constraint/commands.js')).CONSTRAINT,
  },
  dr: {
    summary: 'Manage disaster recovery sites.',
    actsLive: false,
    placeholder: '<command>',
    load: async () => (await import('./dr/commands.js')).DR,
  },
  host: {
    summary: 'Authenticate to other hosts.',
    actsLive: false,
    load: async () => (await import('./pcsd/commands.js')).HOST,
  },
  node: {
    summary: 'Manage node standby, maintenance and attributes.',
    actsLive: false,
    placeholder: '<command>',
    load: async () => (await import('./node/commands.js')).NODE,
  },
  pcsd: {
    summary: 'Manage the pcsd daemon.',
    actsLive: false,
    load: async () => (await import('./pcsd/commands.js')).PCSD,
  },
  property: {
    summary: 'Manage cluster properties.',
    actsLive: false,
    load: async () => (await import('./property/commands.js')).PROPERTY,
  },
  qdevice: {
    summary: 'Manage the quorum device server (qnetd) on this host.',
    actsLive: false,
    placeholder: '<command>',
    load: async () => (await import('./qdevice/commands.js')).QDEVICE,
  },
  quorum: {
    summary: 'Manage quorum options and the quorum device.',
    actsLive: true,
    placeholder: '<command>',
    load: async () => (await import('./quorum/commands.js')).QUORUM,
  },
  resource: {
    summary: 'Manage resources.',
    actsLive: false,
    load: async () => (await import('./resource/commands.js')).RESOURCE,
  },
  status: {
    summary: 'Show the cluster status.',
    actsLive: false,
    load: async () => (await import('./status/commands.js')).STATUS,
  },
  stonith: {
    summary: 'Manage fence devices, fencing levels and SBD.',
    actsLive: false,
    load: async () => (await import('./stonith/commands.js')).STONITH,
  },
  tag: {
    summary: 'Manage tags.',
    actsLive: false,
    placeholder: '<command>',
    load: async () => (await import('./tag/commands.js')).TAG,
  },
};
