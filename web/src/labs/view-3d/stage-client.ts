// The page's client of the picture of the three walls.
import initStage, { Stage } from 'bindings/view3d.js';
import source from 'core:view3d';
import { compile } from '../../core/core.ts';

export type { Stage };

/** The picture on a canvas; undefined where the browser has no WebGL2 for it. */
export async function stageOn(canvas: HTMLCanvasElement): Promise<Stage | undefined> {
  await compile(initStage, source);
  // The first who asks for a context says how it is. Fine pixels need no smooth edges, which take half of the time of a frame.
  canvas.getContext('webgl2', { antialias: devicePixelRatio < 2 });
  return Stage.on(canvas);
}
