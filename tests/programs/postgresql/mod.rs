//! Flows beside a real PostgreSQL.

mod dumps;
mod replay;
mod schedules;
mod statements;
