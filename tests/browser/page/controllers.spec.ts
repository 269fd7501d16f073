// The controllers alone, without a page: what each does for any lab, whatever its machine.
import { expect, test } from '@playwright/test';
import type { LitElement, ReactiveController } from 'lit';
import { CoreClient } from '../../../web/src/ui/core-client.ts';
import { NoteDraft } from '../../../web/src/ui/note-draft.ts';
import { Player } from '../../../web/src/ui/picture/player.ts';
import { Predictions } from '../../../web/src/ui/predictions.ts';
import { command } from '../../../web/src/ui/keys.ts';

/** An element as far as a controller knows it. */
function host() {
  const controllers: ReactiveController[] = [];
  let updates = 0;
  const element = {
    addController: (controller: ReactiveController) => controllers.push(controller),
    removeController: () => {},
    requestUpdate: () => {
      updates += 1;
    },
    updateComplete: Promise.resolve(true),
    renderRoot: { querySelector: () => null },
    shadowRoot: null,
  } as unknown as LitElement;
  return { element, controllers, updates: () => updates };
}

/** A core of something else than a dead letter: a number that goes up. */
class Counting {
  at = 0;

  forward(): boolean {
    this.at += 1;
    return true;
  }

  link(options: string): string {
    if (this.at > 9) throw Object.assign(new Error('too long'), { name: 'DlqLabError', code: 'link_too_long', detail: {} });
    return `1.counting.${this.at}.${options}`;
  }

  prospects(of: 'up'): { to: number; right: boolean }[] {
    return of === 'up' ? [{ to: this.at + 1, right: true }, { to: this.at, right: false }] : [];
  }
}

const started = () => {
  const core = new CoreClient<Counting>(() => {});
  core.engine = new Counting();
  return core;
};

test('a refusal is an answer, and a fault of the core ends it and is told once', () => {
  const faults: unknown[] = [];
  const core = new CoreClient<Counting>((fault) => faults.push(fault));
  expect(core.ask((engine) => engine.at)).toBeUndefined();
  core.engine = new Counting();
  core.engine.at = 10;
  expect(core.ask((engine) => engine.link(''))).toMatchObject({ code: 'link_too_long' });
  expect(core.ask(() => { throw new Error('unreachable'); })).toBeUndefined();
  expect([faults.length, core.engine]).toEqual([1, undefined]);
  expect(core.ask((engine) => engine.at)).toBeUndefined();
});

test('the player stops at the end of its run', async () => {
  const { element, updates } = host();
  const player = new Player(element);
  player.show([0, 0], 0);
  player.resume();
  const before = updates();
  await expect.poll(() => player.isPlaying).toBe(false);
  expect([player.position, updates() - before]).toEqual([2, 1]);
});

test('the player steps through a run, and then starts again', () => {
  const player = new Player(host().element);
  player.show([1e6, 1e6], 0);
  const positions = [1, 2, 3].map(() => {
    player.step();
    return player.position;
  });
  expect(positions).toEqual([1, 2, 0]);
});

test('the player skips to the end when its lab is removed', () => {
  const { element, controllers } = host();
  const player = new Player(element);
  player.show([1e6]);
  player.resume();
  expect(player.position).toBe(0);
  controllers[0]?.hostDisconnected?.();
  expect([player.isPlaying, player.position]).toEqual([false, 1]);
});

test('a prediction is counted with its move, and said of the moment that the move leads to alone', () => {
  const { element } = host();
  const core = started();
  const predicting = new Predictions<'up', { to: number; right: boolean }>(element, core);
  const act = () => {
    core.engine?.forward();
    predicting.arrive();
  };
  expect(predicting.ask('up')).toBe(true);
  const wrong = predicting.question?.prospects.find(({ right }) => !right);
  if (wrong) predicting.choose(wrong, act);
  expect([predicting.said, predicting.tally, predicting.question]).toEqual([wrong, { right: 0, wrong: 1 }, undefined]);
  act();
  expect(predicting.said).toBeUndefined();
  core.engine = undefined;
  expect(predicting.ask('up')).toBe(false);
});

test('a name stays while the decision stands, and ends with it', () => {
  const { element } = host();
  const noting = new NoteDraft<{ moment: number }>(element);
  noting.show(null);
  expect(noting.note).toBeNull();
  noting.show({ moment: 3 });
  noting.remark({ name: 'A. Name', includeBody: true });
  noting.show({ moment: 3 });
  expect(noting.remarks).toMatchObject({ name: 'A. Name', includeBody: true });
  noting.show({ moment: 4 });
  expect(noting.remarks).toMatchObject({ name: '', includeBody: false });
});

test('a key is a command of the lab alone', () => {
  Object.assign(globalThis, { HTMLElement: class {} });
  const press = (key: string, held = {}) => command({ key, composedPath: () => [], ctrlKey: false, altKey: false, metaKey: false, ...held } as never, { r: 'run' });
  expect([press('r'), press('R'), press('x'), press('constructor'), press('r', { ctrlKey: true })]).toEqual(['run', 'run', undefined, undefined, undefined]);
});
