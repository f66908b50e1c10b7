/** Finds the server's files and programs on Debian and on RHEL. */
import { existsSync, realpathSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { CibError } from '../../cib/result/error.js';
import { listDirectory, readIfReadable } from '../../lib/os/fs/read.js';

export interface Layout {
  readonly datadir: string;
  readonly bindir: string;
  /** The user's postgresql.conf. */
  readonly config: string;
}

/** The agent's directory: it has the ledger, a copy in progress, and whatever was set aside. */
export const homeOf = ({ datadir }: Pick<Layout, 'datadir'>): string => `${datadir}.metronome`;

export const ledgerOf = (layout: Pick<Layout, 'datadir'>): string => join(homeOf(layout), 'ledger.json');

interface Cluster {
  readonly datadir: string;
  readonly config?: string;
  readonly version?: string;
}

const versionsIn = (directory: string, prefix = ''): string[] =>
  listDirectory(directory)
    .flatMap((name) => new RegExp(`^${prefix}(\\d+)$`).exec(name)?.[1] ?? [])
    .sort((a, b) => Number(b) - Number(a));

const resolved = (path: string): string => (existsSync(path) ? realpathSync(path) : path.replace(/\/+$/, ''));

function debianClusters(root: string): Cluster[] {
  const top = join(root, 'etc/postgresql');
  return versionsIn(top).flatMap((version) =>
    listDirectory(join(top, version)).flatMap((name) => {
      const config = join(top, version, name, 'postgresql.conf');
      const datadir = /^\s*data_directory\s*=?\s*'(.+?)'/m.exec(readIfReadable(config) ?? '')?.[1];
      return datadir === undefined ? [] : { datadir: resolved(datadir), config, version };
    }),
  );
}

function rhelClusters(root: string): Cluster[] {
  const top = join(root, 'var/lib/pgsql');
  const community = versionsIn(join(root, 'usr'), 'pgsql-').map((version) => ({
    datadir: resolved(join(top, version, 'data')),
    version,
  }));
  return existsSync(join(root, 'usr/bin/postgres'))
    ? [...community, { datadir: resolved(join(top, 'data')) }]
    : community;
}

/** A second major version can be installed later, so the cluster that the agent has managed comes first. */
function onlyCluster(clusters: readonly Cluster[]): Cluster {
  const managed = clusters.filter((cluster) => existsSync(homeOf(cluster)));
  const found = managed.length > 0 ? managed : clusters;
  if (!found[0])
    throw new CibError('ENOENT', 'No PostgreSQL installation found: install it, or set datadir and bindir');
  if (found.length === 1) return found[0];
  throw new CibError('EINVAL', `Set datadir to one of ${found.map(({ datadir }) => datadir).join(', ')}`);
}

function findPrograms(root: string, { datadir, version }: Cluster): string | undefined {
  const stored = /^\d+$/.exec(readIfReadable(join(datadir, 'PG_VERSION'))?.trim() ?? '')?.[0] ?? version;
  const installed = [...versionsIn(join(root, 'usr/lib/postgresql')), ...versionsIn(join(root, 'usr'), 'pgsql-')];
  return (stored === undefined ? installed : [stored])
    .flatMap((each) => [`usr/lib/postgresql/${each}/bin`, `usr/pgsql-${each}/bin`])
    .concat('usr/bin')
    .map((directory) => join(root, directory))
    .find((directory) => existsSync(join(directory, 'postgres')));
}

/**
 * @param isTaken whether another resource uses a directory
 * @throws CibError
 */
export function findLayout(
  given: { readonly [Name in keyof Layout]?: string | undefined },
  root = '/',
  isTaken: (datadir: string) => boolean = () => false,
): Layout {
  const clusters = [...debianClusters(root), ...rhelClusters(root)];
  const wanted = given.datadir === undefined ? undefined : resolved(given.datadir);
  const cluster =
    wanted === undefined
      ? onlyCluster(clusters.filter(({ datadir }) => !isTaken(datadir)))
      : (clusters.find(({ datadir }) => datadir === wanted) ?? { datadir: wanted });
  const { datadir } = cluster;
  return {
    datadir,
    bindir: given.bindir ?? findPrograms(root, cluster) ?? join(root, 'usr/bin'),
    config: given.config ?? cluster.config ?? join(datadir, 'postgresql.conf'),
  };
}

const PROGRAMS = ['postgres', 'psql', 'pg_basebackup', 'pg_controldata', 'pg_ctl', 'pg_rewind'];

/** Why the agent cannot run a server with this layout. */
export function layoutProblem({ datadir, bindir }: Layout): string | undefined {
  const missing = PROGRAMS.find((name) => !existsSync(join(bindir, name)));
  if (missing) return `${join(bindir, missing)} not found: install PostgreSQL, or set bindir`;
  if (!existsSync(dirname(datadir))) return `${dirname(datadir)} does not exist`;
  if (existsSync(datadir) && statSync(datadir).dev !== statSync(dirname(datadir)).dev)
    return `${datadir} is a mount point, so a copy cannot replace it: move the data to a directory below it`;
  return undefined;
}

/** A copy cannot be made beside tablespaces, whose paths are the same on all nodes. */
export const tablespaceProblem = ({ datadir }: Layout): string | undefined =>
  listDirectory(join(datadir, 'pg_tblspc')).length > 0
    ? 'the database has tablespaces, so a new copy needs an operator: move them and the data directory away'
    : undefined;
