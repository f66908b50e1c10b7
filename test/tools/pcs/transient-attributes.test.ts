import t from 'tap';
import type { PcsContext } from '../../../tools/pcs/cli/context.js';
import { withAttributes } from '../../../tools/pcs/stonith/transient-attributes.js';

/** @returns each pair of the configuration and the attribute that the CIB has held */
async function statesOf({ fails, takesEffect }: { fails: boolean; takesEffect: boolean }): Promise<string[]> {
  const states = new Set<string>();
  const state = { configuration: 'old', value: 'old', dampening: 0 };
  const write = () => states.add(`${state.configuration} ${state.value}`);
  const manager = {
    async update([{ value, dampening }]: [{ value: string; dampening?: number }]) {
      Object.assign(state, dampening === undefined ? { value } : { dampening });
      if (dampening !== undefined || state.dampening === 0) write();
    },
    close() {},
  };
  const context = { cib: async () => ({ backend: 'live' }), world: { attributes: async () => manager } };
  await withAttributes(context as unknown as PcsContext, [{ node: 'n1', name: 'a', before: 'old', after: 'new' }], {
    async apply() {
      if (takesEffect) {
        state.configuration = 'new';
        write();
      }
      if (fails) throw new Error('failed');
    },
    isInEffect: async () => takesEffect,
  }).catch(({ message }) => states.add(message));
  return [...states, `dampening ${state.dampening}`];
}

t.test('the attribute in the CIB always matches the configuration', async (t) => {
  t.same(await statesOf({ fails: false, takesEffect: true }), ['old old', 'new new', 'dampening 0']);
  t.same(await statesOf({ fails: true, takesEffect: true }), ['old old', 'new new', 'failed', 'dampening 0']);
  t.same(await statesOf({ fails: true, takesEffect: false }), ['old old', 'failed', 'dampening 0']);
});
