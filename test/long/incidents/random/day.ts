import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Random } from '../../../simulator/random.js';
import type { PlayedStep } from './oracle.js';
import { isUnique, TICKET } from './services.js';
import type { Site } from './site.js';
import { addService, comeBack, type Day, nextStep, replacement, type Step } from './steps.js';

/** Plays the steps of a seed on a new site. It leaves `steps.json`, `records/log` and `report/` in its directory. */
export async function playDay(site: Site, seed: number, count: number): Promise<void> {
  const day: Day = { site, random: new Random(seed), services: [], relations: [], settings: new Map(), number: 0 };
  for (const shape of ['primitive', 'primitive', 'member', 'member', 'clone', 'promotable'] as const) {
    addService(day, shape);
  }
  const played: PlayedStep[] = [];
  const play = async ({ text, causes, act }: Step): Promise<void> => {
    const promotable = day.services.filter(({ shape }) => shape === 'promotable').map(({ id }) => id);
    const unique = day.services.filter(isUnique).map(({ id }) => id);
    const configured = day.services.map(({ id }) => id);
    const start = Date.now();
    await act();
    await site.waitForIdle();
    const made = causes.flatMap((cause) => (cause.comment === undefined ? cause : site.commitsOf(cause.comment)));
    played.push({ text, causes: made, configured, promotable, unique, start });
    day.number++;
  };
  // A delay makes the changes of a step, and the unrelated ones around them, share a transition.
  const options = ['stonith-enabled -v true', 'dc-deadtime -v 5s', 'load-threshold -v 1000%', 'node-action-limit -v 8'];
  if (day.random.chance(0.5)) options.push('transition-delay -v 1s');
  const setUp = [`crm_ticket -t ${TICKET} --grant --force`, ...options.map((each) => `crm_attribute -n ${each}`)];
  await site.up();
  try {
    await play({ text: 'set up', causes: [], act: () => site.sh([...setUp, replacement(day)].join('; ')) });
    while (day.number <= count) await play(nextStep(day));
    const last = comeBack(day);
    if (last) await play(last);
    await site.collectReport();
    writeFileSync(join(site.directory, 'steps.json'), JSON.stringify(played, undefined, 1));
  } finally {
    await site.down();
  }
}
