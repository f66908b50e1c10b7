import { join } from 'node:path';
import { CibError } from '../../../cib/result/error.js';
import { Lab } from '../../../lib/lab/lab.js';
import { CLIENT } from '../../../lib/lab/layout.js';
import { runningLabs } from '../../../lib/lab/processes.js';
import { ownAccount } from '../../../lib/os/accounts.js';
import { word } from '../../grammar/argument.js';
import { found } from '../../grammar/expectation.js';
import type { Session } from '../../session.js';

/** The lab of METRONOME_LAB, or the user's default. It may not exist yet. */
export function chosenLab({ env }: Pick<Session, 'env'>): Lab {
  const state = env['XDG_STATE_HOME'] || join(env['HOME'] ?? ownAccount()?.home ?? '/', '.local', 'state');
  return new Lab(env['METRONOME_LAB'] || join(state, 'metronome', 'lab'), env);
}

/**
 * As `chosenLab`, for commands that need an existing lab.
 * @throws CibError `ENXIO` listing the running labs, if there are any and the default lab does not exist
 */
export function openLab(session: Pick<Session, 'env'>): Lab {
  const lab = chosenLab(session);
  if (lab.layout.exists || session.env['METRONOME_LAB']) return lab;
  const running = runningLabs().map((directory) => `export METRONOME_LAB=${directory}`);
  if (running.length === 0) return lab;
  throw new CibError(
    'ENXIO',
    `there is no lab in ${lab.layout.directory}; to use a running lab: ${running.join(' or ')}`,
  );
}

const nodes = async (): Promise<readonly string[]> => {
  const lab = chosenLab({ env: process.env });
  return lab.layout.exists ? lab.allNodes : [];
};

/** A node of the lab. */
export const labNode = word(found('<node>', nodes));

/** A node, or the client host. */
export const labMachine = word(found('<node>', async () => [...(await nodes()), CLIENT]));
