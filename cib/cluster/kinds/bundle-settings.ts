import { intAtLeast } from '../../number/int.js';
import { booleanValue } from '../../options/boolean.js';
import type { Element } from '../../xml/element.js';
import { type ClusterLog, configError } from '../log.js';

const REMOTE_PORT = '3121';
const REMOTE_KEY = '/etc/pacemaker/authkey';
const LOGS_ON_HOST = '/var/log/pacemaker/bundles';
const LOGS = '/var/log';

export interface Mount {
  readonly source: string;
  readonly target: string;
  readonly options: string | undefined;
  /** The source has a subdirectory for each replica. */
  readonly perReplica: boolean;
}

export interface Port {
  readonly source: string;
  readonly target: string;
}

/** A bundle's container, network and storage settings. */
export interface BundleSettings {
  readonly engine: 'docker' | 'podman';
  readonly image: string | undefined;
  readonly promotedMax: number;
  readonly replicas: number;
  replicasPerHost: number;
  readonly runCommand: string | undefined;
  readonly options: string | undefined;
  readonly containerNetwork: string | undefined;
  readonly ipRangeStart: string | undefined;
  readonly hostNetmask: string | undefined;
  readonly hostInterface: string | undefined;
  readonly controlPort: string | undefined;
  readonly addHost: boolean;
  readonly ports: Port[];
  readonly mounts: Mount[];
}

const atLeast = (minimum: number, text: string | undefined): number =>
  text === undefined ? minimum : intAtLeast(minimum, text);

/** @param engine a bundle's `docker` or `podman` element */
export const replicaCount = (engine: Element): number =>
  atLeast(1, engine.get('replicas') ?? engine.get('promoted-max'));

export function readSettings(xml: Element, logger: ClusterLog): BundleSettings | undefined {
  const docker = xml.child('docker');
  const engine = docker ?? xml.child('podman');
  if (!engine) return undefined;
  const network = xml.child('network');
  const promotedMax = atLeast(0, engine.get('promoted-max'));
  return {
    engine: docker ? 'docker' : 'podman',
    image: engine.get('image'),
    promotedMax,
    replicas: replicaCount(engine),
    replicasPerHost: atLeast(1, engine.get('replicas-per-host')),
    runCommand: engine.get('run-command'),
    options: engine.get('options'),
    containerNetwork: engine.get('network'),
    ipRangeStart: network?.get('ip-range-start'),
    hostNetmask: network?.get('host-netmask'),
    hostInterface: network?.get('host-interface'),
    controlPort: network?.get('control-port'),
    addHost: booleanValue(network?.get('add-host')) !== false,
    ports: network ? readPorts(network, logger) : [],
    mounts: readMounts(xml.child('storage'), logger),
  };
}

function readPorts(network: Element, logger: ClusterLog): Port[] {
  const ports: Port[] = [];
  for (const mapping of network.elements('port-mapping')) {
    const port = mapping.get('port');
    const source = port ?? mapping.get('range');
    if (source)
      ports.push({ source, target: (port === undefined ? undefined : mapping.get('internal-port')) ?? source });
    else
      configError(logger, 'pe__unpack_bundle', `Invalid port directive ${mapping.id}`, {
        code: 'setting-ignored',
        id: mapping.id,
      });
  }
  return ports;
}

function readMounts(storage: Element | undefined, logger: ClusterLog): Mount[] {
  const mounts: Mount[] = [];
  for (const mapping of storage?.elements('storage-mapping') ?? []) {
    const directory = mapping.get('source-dir');
    const source = directory ?? mapping.get('source-dir-root');
    const target = mapping.get('target-dir');
    if (source !== undefined && target !== undefined) {
      mounts.push({ source, target, options: mapping.get('options'), perReplica: directory === undefined });
    } else
      configError(logger, 'pe__unpack_bundle', `Invalid mount directive ${mapping.id}`, {
        code: 'setting-ignored',
        id: mapping.id,
      });
  }
  return mounts;
}

/** Adds the mounts and the port that Pacemaker Remote needs in the container. */
export function addRemoteSettings(settings: BundleSettings): void {
  const { mounts, ports } = settings;
  const logs = mounts.some(({ target }) => target === LOGS);
  mounts.push({ source: REMOTE_KEY, target: REMOTE_KEY, options: undefined, perReplica: false });
  if (!logs) mounts.push({ source: LOGS_ON_HOST, target: LOGS, options: undefined, perReplica: true });
  const port = remotePort(settings);
  ports.push({ source: port, target: port });
}

export const remotePort = ({ controlPort }: BundleSettings): string => controlPort ?? REMOTE_PORT;

/** Whether Pacemaker Remote in the container can be reached. */
export function hasConnection(settings: BundleSettings, id: string, logger: ClusterLog): boolean {
  if (settings.ipRangeStart !== undefined) return true;
  if (settings.controlPort === undefined) return false;
  if (settings.replicasPerHost > 1) {
    const text = `Specifying the 'control-port' for ${id} requires 'replicas-per-host=1'`;
    configError(logger, 'valid_network', text, { code: 'setting-ignored', word: 'replicas-per-host' });
    settings.replicasPerHost = 1;
  }
  return true;
}
