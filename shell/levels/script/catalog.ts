import { join } from 'node:path';
import { CibError } from '../../../cib/result/error.js';
import { readMetadata } from '../../../lib/agents/read.js';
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
  const config = env['XDG_CONFIG_HOME'] || join(env['HOME'] ?? '/', '.config');
  return [
    ...(options.scripts?.split(';') ?? []),
    join(config, 'crm', 'scripts'),
    join(preferences.get('path.sharedir'), 'scripts'),
    preferences.get('path.hawk_wizards'),
  ].filter((directory) => directory !== '');
}

async function metadata(agent: string, { env }: Session): Promise<string> {
  const name = resolveAgent(agent, env);
  try {
    if (name) return await readMetadata(name, env);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
  }
  throw new CibError('ENOENT', `No meta-data for agent: ${agent}`);
}
