//! The 3D view's geometry: cells are visible and clickable at every screen size, and animations have sensible durations.

use view3d::{Aim, Frame, Picture, View};

/// Viewport sizes, from a narrow phone to a large screen.
const SIZES: [(f32, f32); 7] = [
    (296.0, 240.0),
    (366.0, 420.0),
    (744.0, 500.0),
    (900.0, 480.0),
    (1230.0, 480.0),
    (2530.0, 1100.0),
    (400.0, 900.0),
];

fn picture(passed: u8) -> Picture {
    let mut picture = Picture::default();
    picture.set_way(&[passed, 0, 3, 3]);
    picture
}

fn aim(view: View, (width, height): (f32, f32), turn: [f32; 2]) -> Aim {
    Aim { view, turn, frame: Frame { width, height, free: [8.0; 4] } }
}

#[test]
fn the_next_wall_is_visible_at_every_screen_size_and_rotation() {
    for size in SIZES {
        for passed in 0..3 {
            let picture = picture(passed);
            for view in [View::Way, View::Wall] {
                for turn in [[0.0, 0.0], [40.0, 25.0], [-40.0, -25.0]] {
                    let camera = picture.camera(&aim(view, size, turn));
                    for row in [0, 13] {
                        for lane in [0, 5] {
                            let [left, top] = camera.project(picture.cell(passed.into(), row, lane));
                            let is_in = (0.0..=size.0).contains(&left) && (0.0..=size.1).contains(&top);
                            assert!(is_in, "{view:?} {size:?} {passed} {turn:?}: {left} {top}");
                        }
                    }
                }
            }
        }
    }
}

#[test]
fn clicking_a_cell_of_the_nearest_wall_picks_it() {
    for size in SIZES {
        for passed in 0..3 {
            let picture = picture(passed);
            let wall = usize::from(passed);
            let aim = aim(View::Wall, size, [0.0; 2]);
            for row in 0..14 {
                for lane in 0..6 {
                    let place = picture.camera(&aim).project(picture.cell(wall, row, lane));
                    assert_eq!(picture.pick(&aim, place), Some([wall, row, lane]), "{size:?}");
                }
            }
            assert_eq!(picture.pick(&aim, [1.0, 1.0]), None);
        }
    }
}

#[test]
fn animation_time_grows_with_distance_and_is_zero_for_a_jump() {
    let mut picture = Picture::default();
    let mut leg = |spots: &[u8]| {
        picture.set_way(spots);
        picture.leg()
    };
    let [short, long] = [leg(&[1, 0, 3, 3, 1, 0, 3, 4]), leg(&[1, 0, 3, 3, 2, 0, 3, 3])];
    assert!(short > 250.0 && long > short && long <= 1_500.0, "{short} {long}");
    assert!(leg(&[1, 0, 3, 3]) == 0.0 && leg(&[1, 0, 3, 3, 3, 2, 3, 3]) == 0.0);
}
