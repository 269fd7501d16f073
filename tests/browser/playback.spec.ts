// The message moves along the diagram's arrows, delays no result, and does not move for those who prefer reduced motion.
import { expect, type Lab, moving, test } from './lab.ts';

/** Pauses each new animation, so that the test decides how far it has run. */
const pauseAnimations = (lab: Lab) =>
  lab.page.evaluate(() => {
    const { animate } = Element.prototype;
    Element.prototype.animate = function (...parameters) {
      const animation = animate.apply(this, parameters);
      animation.pause();
      return animation;
    };
  });

const animations = (lab: Lab) => lab.picture.locator('.message').evaluate((message) => message.getAnimations().length);

/** Runs the animation to its end, and returns the states and checkpoints that the message touches, in order. */
const route = (lab: Lab) =>
  lab.picture.evaluate((diagram) => {
    const message = diagram.querySelector('.message') as Element;
    const [animation] = message.getAnimations();
    const duration = Number(animation?.effect?.getTiming().duration);
    const touched = new Set<string>();
    for (let percent = 0; percent <= 100; percent++) {
      if (animation) animation.currentTime = (duration * percent) / 100;
      const at = message.getBoundingClientRect();
      for (const place of diagram.querySelectorAll('.state, .checkpoint')) {
        const { left, right, top, bottom } = place.getBoundingClientRect();
        if (at.left < right && left < at.right && at.top < bottom && top < at.bottom) touched.add(place.getAttribute('data-state') ?? place.classList.value);
      }
    }
    animation?.finish();
    return [...touched];
  });

test.describe('with motion', () => {
  test.use(moving);

  test('the message follows the arrows, and neither the result nor the next action waits for it', async ({ lab }) => {
    await pauseAnimations(lab);
    await lab.press('receive_cycle');
    await lab.expectState('QUARANTINED');
    expect(await route(lab)).toEqual(['READY', 'RETRY', 'QUARANTINED']);
    await lab.press('redrive');
    expect(await route(lab)).toEqual(['QUARANTINED', 'checkpoint redrive', 'HELD']);
    await lab.restart();
    await lab.redriven();
    await lab.press('consume');
    await lab.expectState('SUCCEEDED');
    expect(await animations(lab)).toBe(1);
    expect(await route(lab)).toEqual(['REDRIVEN', 'checkpoint consume', 'SUCCEEDED']);
  });
});

test('with reduced motion the message is at its new state at once', async ({ lab }) => {
  await pauseAnimations(lab);
  await lab.press('receive_cycle');
  await lab.expectState('QUARANTINED');
  expect(await animations(lab)).toBe(0);
  expect(await route(lab)).toEqual(['QUARANTINED']);
});
