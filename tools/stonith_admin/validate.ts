import { Element, Text } from '../../cib/xml/element.js';
import { FENCER_PARAMETERS, runFenceAgent } from '../../lib/agents/fence.js';
import { agentFile } from '../../lib/agents/list.js';
import { revealSecrets } from '../../lib/agents/secrets.js';
import type { Environment } from '../../lib/os/environment.js';
import { isLabCopy } from '../../lib/os/lab.js';

/** The result of a fence agent's `validate-all`. */
export interface Validation {
  readonly agent: string;
  readonly device?: string;
  readonly verdict: 'valid' | 'invalid' | 'timeout' | 'no such agent';
  readonly stdout: string;
  readonly stderr: string;
}

/** A placeholder for agents that require a target. */
const ANY_TARGET = 'node1';

/** Validate device parameters with the fence agent. */
export async function validate(
  agent: string,
  device: string | undefined,
  parameters: ReadonlyMap<string, string>,
  timeoutMs: number,
  env: Environment,
): Promise<Validation> {
  const identity = { agent, ...(device === undefined ? {} : { device }) };
  if (isLabCopy(env)) return { ...identity, verdict: 'valid', stdout: '', stderr: '' };
  const file = agentFile({ standard: 'stonith', type: agent }, env);
  if (file === undefined || !agent.startsWith('fence_')) {
    return { ...identity, verdict: 'no such agent', stdout: '', stderr: `Agent ${agent} not found` };
  }
  const agentParameters = new Map([...parameters].filter(([name]) => !FENCER_PARAMETERS.test(name)));
  if (parameters.size > 0) {
    agentParameters.set('nodename', ANY_TARGET);
    const plug = parameters.get('pcmk_host_argument') ?? (await targetParameter(agent, env));
    if (plug !== undefined && plug !== 'none' && (agentParameters.get(plug) ?? 'dynamic') === 'dynamic')
      agentParameters.set(plug, ANY_TARGET);
    // A missing secret keeps its placeholder, which the agent may reject.
    if (device !== undefined) revealSecrets(agentParameters, device, 'validate-all', env);
  }
  const { exit, stdout, stderr } = await runFenceAgent(file, 'validate-all', agentParameters, timeoutMs);
  return { ...identity, verdict: exit === undefined ? 'timeout' : exit === 0 ? 'valid' : 'invalid', stdout, stderr };
}

/** The name of the agent's target parameter. */
async function targetParameter(agent: string, env: Environment): Promise<string | undefined> {
  const { readAgent } = await import('../../lib/agents/read.js');
  const { parameters } = await readAgent({ standard: 'stonith', type: agent }, env);
  return ['plug', 'port'].find((wanted) => parameters.some(({ name }) => name === wanted));
}

/** The result codes in XML output. */
const CODES = { valid: '0', invalid: '-1001', timeout: '62', 'no such agent': '2' } as const;

export function validationText({ agent, device, verdict, stdout, stderr }: Validation): string {
  const where = device === undefined ? '' : ` on ${device}`;
  const outputs = [stdout, stderr].filter((text) => text !== '').map((text) => `${text}\n`);
  return `Validation of ${agent}${where} ${verdict === 'valid' ? 'succeeded' : 'failed'}\n${outputs.join('')}`;
}

export function validationXml({ agent, device, verdict, stdout, stderr }: Validation): Element {
  const outputs = Object.entries({ stdout, stderr }).flatMap(([source, text]) =>
    text === '' ? [] : [new Element('output', { source }, [new Text(text)])],
  );
  const attributes = { agent, valid: String(verdict === 'valid'), ...(device === undefined ? {} : { device }) };
  return new Element('validate', attributes, [new Element('command', { code: CODES[verdict] }, outputs)]);
}
