//! The harm that the impacts of a comparison do to existing Shoots.
