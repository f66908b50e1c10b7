/** Reads the values of `cibsecret` for a mask. It is separate from their store, which crm does not load at start-up. */

import { join } from 'node:path';
import { MIN_DISTINCT_LENGTH, type Secret } from '../../cib/options/secret-text.js';
import { SECRET } from '../../cib/options/secrets.js';
import type { Element } from '../../cib/xml/element.js';
import type { Environment } from '../os/environment.js';
import { nodeFile } from '../os/lab.js';
import { nodeText } from '../os/node-files.js';

export const SECRETS_DIRECTORY = '/var/lib/pacemaker/lrm/secrets';

/** Pacemaker's directory, unless `PCMK_secrets_dir` is set. */
export const secretsDirectory = (env: Environment): string =>
  env['PCMK_secrets_dir'] || nodeFile(env, SECRETS_DIRECTORY);

/** Empty if it cannot be read. */
export const secretValue = (resource: string, parameter: string, env: Environment): string =>
  nodeText(join(secretsDirectory(env), resource, parameter))?.trimEnd() ?? '';

/** The values for the placeholders in a part of a CIB, except short ones: a mask on every `1` would reveal that value. */
export const secretValues = (root: Element, env: Environment): Secret[] =>
  [...root.walk()]
    .filter((pair) => pair.get('value') === SECRET)
    .map((pair) => {
      const label = pair.get('name') ?? '';
      return { label, text: secretValue(pair.parent?.parent?.id ?? '', label, env) };
    })
    .filter(({ text }) => text.length >= MIN_DISTINCT_LENGTH);
