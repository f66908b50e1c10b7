import t from 'tap';
import { type Choices, explore } from './choices.js';

const word = (choices: Choices): string => (choices.flip() ? `b${choices.pick(['x', 'y', 'z'])}` : 'a');

t.test('each combination runs once, also where a choice depends on another', async (t) => {
  const words: string[] = [];
  t.equal(
    explore((choices) => void words.push(word(choices))),
    4,
  );
  t.same(words, ['a', 'bx', 'by', 'bz']);
});

t.test('a failure names the choices that replay it', async (t) => {
  const scenario = (choices: Choices): void => {
    if (word(choices) === 'by') throw new Error('found');
  };
  t.throws(() => explore(scenario), { message: 'CHOICES=1,1 found' });
  t.throws(() => explore(scenario, '1,1'), { message: 'CHOICES=1,1 found' });
  t.equal(explore(scenario, '1,2'), 1);
});
