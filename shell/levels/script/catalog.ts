import { join } from 'node:path';
import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import { readMetadata } from '../../../lib/agents/read.js';
import { userDirectory } from '../../../lib/command/crm-conf.js';
import { resolveAgent } from '../../agents/names.js';
import { Catalog } from '../../cluster-scripts/catalog.js';
import { WIZARDS } from '../../cluster-scripts/wizards.js';
import type { Preferences } from '../../preferences/preferences.js';
import type { Session } from '../../session.js';

/** Cached per session, so that agent metadata is read only once. */
const opened = new WeakMap<Session, Catalog>();

export async function catalogOf(session: Session): Promise<Catalog> {
  let catalog = opened.get(session);
  if (!catalog) {
    catalog = new Catalog(directories(session, await session.preferences()), WIZARDS, (agent) =>
      metadata(agent, session),
    );
    opened.set(session, catalog);
  }
  return catalog;
}

/** The search path: the command line's directories, then the user's, then the system's. */
function directories({ env, options }: Session, preferences: Preferences): string[] {
  return [
    ...(options.scripts?.split(';') ?? []),
    join(userDirectory(env), 'scripts'),
    join(preferences.get('path.sharedir'), 'scripts'),
    preferences.get('path.hawk_wizards'),
  ].filter((directory) => directory !== '');
}

async function metadata(agent: string, { env }: Session): Promise<string> {
  const name = resolveAgent(agent, env);
  const text = name && (await readMetadata(name, env).catch(ignoreCibError));
  if (text !== undefined) return text;
  throw new CibError('ENOENT', `No meta-data for agent: ${agent}`);
}
